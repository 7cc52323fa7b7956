import { expect } from "chai";
import { Contract, ZeroHash, toBeHex } from "ethers";
import { network } from "hardhat";
import { GATED_CALL, deployDaoWithCanceller, describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { SEAT_KINDS } from "../../fixtures/anExistingDao.ts";
import type { DaoKind } from "../../fixtures/anExistingDao.ts";
import { encodeSeating } from "../../fixtures/deployCanceller.ts";
import { EXEMPT_CALL, STATE } from "../../fixtures/deployGovernance.ts";
import { GUARDIAN_EXPIRATION } from "../../fixtures/deployGovernorOfKind.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const NEVER = 2n ** 96n - 1n;

async function deploySeat(kind: DaoKind) {
  const dao = await deployDaoWithCanceller(connection, kind);

  return { ...dao, seat: await ethers.getContractAt("GuardianSeat", await dao.canceller.roleSource()) };
}

for (const kind of SEAT_KINDS)
  describe(`GuardianSeat, ${describeKind(kind)}`, () => {
    const fixture = () => deploySeat(kind);
    const load = () => networkHelpers.loadFixture(fixture);
    const isVenus = kind.version === "venus";

    it("reverts for a stranger who cancels, adopts or names a guardian", async () => {
      const { seat, stranger, ...dao } = await load();
      const { id } = await dao.propose([GATED_CALL]);
      const asStranger = seat.connect(stranger);

      for (const send of [() => asStranger.cancel(id), () => asStranger.setGuardian(stranger, 1)])
        await expect(send()).to.be.revertedWithCustomError(seat, "NotAllowed").withArgs(stranger.address);
      await expect(asStranger.adoptGuardian())
        .to.be.revertedWithCustomError(seat, "AccessControlUnauthorizedAccount")
        .withArgs(stranger.address, ZeroHash);
    });

    it("X8 lets the former guardian cancel any proposal, also after the DAO adopts a second time", async () => {
      const { seat, guardian, ...dao } = await load();
      await seat.connect(dao.asTimelock).adoptGuardian();
      const proposal = await dao.proposeAndQueue([GATED_CALL], dao.whale);

      await seat.connect(guardian).cancel(proposal.id);

      expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
      expect(await seat.guardianExpiration()).to.equal(isVenus ? NEVER : GUARDIAN_EXPIRATION);
    });

    it(`X8 ${isVenus ? "lets" : "does not let"} the guardian name a successor, as the governor did`, async () => {
      const { seat, guardian, stranger } = await load();
      const handOver = seat.connect(guardian).setGuardian(stranger, GUARDIAN_EXPIRATION);

      await (isVenus
        ? expect(handOver).to.emit(seat, "GuardianSet").withArgs(stranger.address, GUARDIAN_EXPIRATION)
        : expect(handOver).to.be.revertedWithCustomError(seat, "NotAllowed").withArgs(guardian.address));
    });

    it("X8 ends the guardian's power at its expiration, which only the DAO can extend, and goes on gating", async () => {
      const { seat, guardian, canceller, ...dao } = await load();
      await seat.connect(dao.asTimelock).setGuardian(guardian, GUARDIAN_EXPIRATION);
      await expect(seat.connect(guardian).setGuardian(guardian, NEVER)).to.be.revertedWithCustomError(
        seat,
        "NotAllowed",
      );

      await networkHelpers.time.increaseTo(GUARDIAN_EXPIRATION);
      const drain = await dao.proposeAndPass();

      await expect(seat.connect(guardian).cancel(drain.id)).to.be.revertedWithCustomError(seat, "NotAllowed");
      await expect(dao.cancel(drain)).to.emit(canceller, "ProposalCancelled");
    });

    it("X7 X8 lets the normal quorum take the seat back after a retirement, and not before", async () => {
      const { seat, guardian, canceller, ...dao } = await load();
      const takeBack = [encodeSeating({ ...dao, guardian }, guardian.address)];
      await expect(dao.cancel(await dao.proposeAndPass(takeBack))).to.emit(canceller, "ProposalCancelled");

      await canceller.connect(dao.asTimelock).retire();
      await dao.advanceTo(await canceller.gatedUntil());
      const again = await dao.proposeAndPass(takeBack, "Again");
      await expect(dao.cancel(again)).to.be.revertedWithCustomError(canceller, "ProposalNotGated");
      await dao.queue(again);
      await dao.untilReady(again);
      await dao.execute(again);

      expect([await seat.isHeld(), await canceller.isActive()]).to.deep.equal([false, false]);
    });

    it("X6 cancels a queued proposal of 160 KB within the gas that a transaction may have", async () => {
      const { canceller, ...dao } = await load();
      const drain = await dao.proposeAndQueue([{ ...GATED_CALL, data: `0x${"00".repeat(160 * 1_024)}` }]);

      await expect(canceller.cancelById(drain.id, ZeroHash, { gasLimit: 2 ** 24 })).to.emit(
        canceller,
        "ProposalCancelled",
      );
    });

    it("X2 exempts a proposal of ten calls that switch a target off", async () => {
      const { canceller, ...dao } = await load();
      const calls = Array.from({ length: 10 }, (_, i) => ({
        ...EXEMPT_CALL,
        data: `${EXEMPT_CALL.data}${toBeHex(i, 32).slice(2)}`,
      }));

      await expect(dao.cancelById(await dao.proposeAndQueue(calls))).to.be.revertedWithCustomError(
        canceller,
        "ProposalIsExempt",
      );
    });

    it("X2 X6 goes by the calls that the governor stores, whatever the caller passes", async () => {
      const { canceller, ...dao } = await load();
      const retirement = await dao.proposeAndPass(dao.calls.retire);
      const drain = await dao.proposeAndPass();

      await expect(dao.cancel({ ...drain, id: retirement.id })).to.be.revertedWithCustomError(
        canceller,
        "ProposalIsExempt",
      );
      await expect(dao.cancel({ ...retirement, id: drain.id })).to.emit(canceller, "ProposalCancelled");
    });
  });

describe("SeatCanceller on Venus's other forms of proposal", () => {
  const CRITICAL = 2;
  const fixture = () => deploySeat(SEAT_KINDS[1]!);

  /** Passes one call of the canceller on the fastest route, and resolves with the attempt to cancel it. */
  async function passCritical(signature: string, data: string) {
    const { canceller, governor, proposer, ...dao } = await networkHelpers.loadFixture(fixture);
    const abi = [
      "function propose(address[], uint256[], string[], bytes[], string, uint8) returns (uint256)",
    ];
    const propose = new Contract(governor, abi, proposer).getFunction("propose");
    const args = [[canceller], [0], [signature], [data], "Critical", CRITICAL];

    // A short voting delay gives an earlier snapshot, so the first blocks after the activation are not gated.
    await networkHelpers.mine(100);
    const proposal = { id: (await propose.staticCall(...args)) as bigint, call: [[], [], [], ""] } as never;
    await propose(...args);
    await dao.voteAndQueue(proposal, dao.minnow);

    return { canceller, cancel: () => dao.cancelById(proposal) };
  }

  it("X2 exempts a retirement that is given by its signature", async () => {
    const { canceller, cancel } = await passCritical("retire()", "0x");

    await expect(cancel()).to.be.revertedWithCustomError(canceller, "ProposalIsExempt");
  });

  it("X6 cancels a call whose calldata looks like a retirement, behind another signature", async () => {
    const { canceller, cancel } = await passCritical("activate()", ethers.id("retire()").slice(0, 10));

    await expect(cancel()).to.emit(canceller, "ProposalCancelled");
  });
});
