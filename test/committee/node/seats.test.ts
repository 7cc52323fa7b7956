import { expect } from "chai";
import type { Member } from "../../../committee/chain/roster.ts";
import type { Config } from "../../../committee/config.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { applySeats } from "../../../committee/node/seats.ts";

const signerOf = (name: string): Hex => `0x${name.repeat(40)}`;
const seat = (names: string): Member[] =>
  names.split("").map((name, index) => ({ index, signer: signerOf(name) }) as Member);

/** The node is a. Its peers are given as a name and a place. Gives its own place, and who it meets in which. */
function place(peers: string, committee: string): string {
  const listed = peers
    .split(" ")
    .map(([name = "", member]) => ({ member: Number(member), signer: signerOf(name), address: name }));
  const config = { member: 0, transport: { peers: listed } } as unknown as Config;
  const { member, transport } = applySeats(config, seat(committee), signerOf("a"));

  return [`a${member}`, ...transport.peers.map((peer) => `${peer.address}${peer.member}`)].join(" ");
}

describe("A node that finds its seat", () => {
  it("meets whoever holds a place that changes hands, before and after the change", () => {
    expect(place("b1 c2 e2 d3", "abcd")).to.equal("a0 b1 c2 d3");
    expect(place("b1 c2 e2 d3", "abed")).to.equal("a0 b1 e2 d3");
  });

  it("follows its own place and its peers' when the list shifts", () => {
    expect(place("b1 c2 d3 e4", "eacd")).to.equal("a1 e0 c2 d3");
  });

  it("goes on meeting a peer that has only changed its report key", () => {
    expect(place("b1 c2 d3", "abfd")).to.equal("a0 b1 c2 d3");
  });
});
