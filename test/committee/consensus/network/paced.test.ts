import { expect } from "chai";
import { createPacedSender } from "../../../../committee/consensus/network/channels.ts";
import { testClock } from "../../../fixtures/committee/testClock.ts";

const setup = () => {
  const sent: [number, string][] = [];
  const paced = createPacedSender({ send: (to, payload) => sent.push([to, payload]) }, testClock);
  const to = (peer: number) => sent.filter(([at]) => at === peer).map(([, payload]) => payload);
  return { paced, to };
};
const many = (count: number) => Array.from({ length: count }, (_, i) => String(i));

describe("A paced sender", () => {
  it("sends at once what a burst allows, and the rest at its pace, in order", async () => {
    const { paced, to } = setup();
    for (const payload of many(160)) paced.send(1, payload);
    expect(to(1)).to.deep.equal(many(100));
    await testClock.pass(1_000);
    expect(to(1).length).to.be.within(125, 135);
    await testClock.pass(2_000);
    expect(to(1)).to.deep.equal(many(160));
    paced.close();
  });

  it("lets no peer wait for another", () => {
    const { paced, to } = setup();
    for (const payload of many(150)) paced.send(1, payload);
    paced.send(2, "x");
    expect(to(2)).to.deep.equal(["x"]);
    paced.close();
  });

  it("drops what waits for a peer that is gone, and what no queue should hold", async () => {
    const { paced, to } = setup();
    for (const payload of many(150)) paced.send(1, payload);
    paced.forget(1);
    await testClock.pass(5_000);
    expect(to(1)).to.have.length(100);
    for (const payload of many(5_000)) paced.send(2, payload);
    await testClock.pass(120_000);
    expect(to(2).length).to.be.within(2_000, 2_101);
    paced.close();
  });

  it("sends nothing more once it is closed", async () => {
    const { paced, to } = setup();
    for (const payload of many(150)) paced.send(1, payload);
    paced.close();
    await testClock.pass(5_000);
    expect(to(1)).to.have.length(100);
  });
});
