// Sends what the commands write, and what the page's buttons send, to every kind of governor.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { describeAction } from "../../app/vote-view/action.ts";
import { ballotOf, delegationOf, listSides, powerOf } from "../../app/wallet.ts";
import { readProposalFile } from "../../committee/proposing/file/proposal-file.ts";
import { aLendingPool } from "../committee/pool/aLendingPool.ts";
import { call } from "../committee/proposals/aProposal.ts";
import { GATED_CALL, describeKind } from "../fixtures/aDaoWithCanceller.ts";
import { aGateFolder } from "../fixtures/aGate.ts";
import type { GateFolder } from "../fixtures/aGate.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { GREEN } from "../fixtures/anExample.ts";
import { EVERY_KIND, deployExistingDao } from "../fixtures/anExistingDao.ts";
import type { DaoKind, DaoProposal, ExistingDao } from "../fixtures/anExistingDao.ts";
import { STATE } from "../fixtures/deployGovernance.ts";
import { hasSeat, isBravo } from "../fixtures/deployGovernorOfKind.ts";
import { anExampleOnVaultV2 } from "../fixtures/examplesOnProtocols.ts";
import { aReviewer, addressOf } from "../scripts/proposals/aReviewer.ts";

type Forms = Readonly<Record<"propose" | "queue" | "execute", string | null>>;

const KINDS: readonly DaoKind[] = [...EVERY_KIND, { version: "bravo", clock: "blocks" }];

for (const kind of KINDS)
  describe(`Calldata ${describeKind(kind)}`, function () {
    this.timeout(900_000);
    let dao: ExistingDao;
    let place: GateFolder;
    let reviewer: Awaited<ReturnType<typeof aReviewer>>;

    async function setUp(connection: NetworkConnection): Promise<void> {
      dao = await deployExistingDao(connection, kind);
      place = await aGateFolder(connection);
      reviewer = await aReviewer(connection, dao.governor);
    }

    afterEach(() => place.close());

    /** Throws if `review` refuses the file. */
    function readForms(file: string): Forms {
      readProposalFile(join(place.folder, file));

      return (place.read(file) as { readonly governor: Forms }).governor;
    }

    const send = (data: string | null) => dao.proposer.sendTransaction({ to: dao.governor, data });

    async function submit(file: string): Promise<DaoProposal> {
      const [created] = (await (await send(readForms(file).propose)).wait())!.logs;

      return { id: BigInt(created!.data.slice(0, 66)) } as DaoProposal;
    }

    /** A second run of `deploy` prints the notice, and writes the id for a governor that needs it. */
    async function enact(file: string, notice: string): Promise<void> {
      const proposal = await submit(file);
      expect(await place.deploy("deployer")).to.contain(notice);

      await dao.untilVote(proposal);
      await dao.vote(proposal, dao.whale);
      await dao.untilDecided(proposal);
      await send(readForms(file).queue);

      await dao.untilReady(proposal);
      await send(readForms(file).execute);
      expect(await dao.stateOf(proposal)).to.equal(STATE.executed);
    }

    /** Presses the button that the page shows for the newest proposal. */
    async function press(goal: string): Promise<void> {
      const vote = await reviewer.reviewNewest();
      const action = describeAction(vote, vote.checkedAt!, 31_337);

      expect(action?.goal).to.equal(goal);
      await dao.stranger.sendTransaction(action!.transaction!);
    }

    it("of propose makes a proposal, which the buttons vote on, queue and execute", async () => {
      const { connection, aave } = await aLendingPool([]);
      await setUp(connection);
      await aave.acl.addPoolAdmin(dao.timelock);

      writeFileSync(join(place.folder, "change.txt"), "# Reserve factor\nUSDC's reserve factor to 15 %\n");
      const targets = ["--pool", await aave.pool.getAddress(), "--governor", addressOf(dao.governor)];
      await place.run("propose", "change.txt", ...targets, "--out", "proposal");
      const proposal = await submit("proposal/calls.json");

      await dao.untilVote(proposal);
      const vote = await reviewer.reviewNewest();
      const voters = { for: dao.whale, against: dao.minnow, abstain: dao.proposer };
      const readPower = ({ address }: { readonly address: string }) =>
        powerOf(vote, address, connection.provider);
      expect([await readPower(dao.whale), await readPower(dao.stranger)]).to.deep.equal([
        dao.percent(30),
        0n,
      ]);
      for (const side of listSides(vote)) await voters[side].sendTransaction(ballotOf(vote, side));

      const { tally } = await reviewer.reviewNewest();
      expect([tally.for, tally.against, tally.abstain].map(BigInt)).to.deep.equal(
        [30, 4, 5].map(dao.percent),
      );

      await dao.untilDecided(proposal);
      await press("queued");
      await dao.untilReady(proposal);
      await press("executed");
      expect(await dao.stateOf(proposal)).to.equal(STATE.executed);
    });

    it("of the button Delegate gives an account's votes to another, for the next proposal", async () => {
      await setUp(await network.create());
      await dao.propose([GATED_CALL], "First");
      const { token } = await reviewer.reviewNewest();

      await dao.minnow.sendTransaction(delegationOf(token!, dao.stranger.address));
      const proposal = await dao.propose([GATED_CALL], "Second", dao.whale);
      await dao.untilVote(proposal);
      await dao.vote(proposal, dao.stranger);

      expect(BigInt((await reviewer.reviewNewest()).tally.for)).to.equal(dao.percent(4));
    });

    it("of deploy is executed by the timelock that owns the pool", async () => {
      const connection = await network.create();
      await setUp(connection);
      const { world, example } = await anExampleOnVaultV2(connection);

      // The vault's owner is an immutable, so the vault takes the code of one that the timelock owns.
      const owned = await connection.ethers.deployContract("VaultV2Double", [dao.timelock, world.usdc]);
      await connection.networkHelpers.setCode(world.address, (await owned.getDeployedCode())!);
      place.write(FILE, example.read(FILE));
      await example.close();

      await place.deploy("deployer");
      await enact("deployments/trial/proposal/calls.json", "every call goes through");
    });

    if (EVERY_KIND.includes(kind))
      it("of deploy installs the gate, whose buttons cancel a proposal and protect an exempt one", async () => {
        await setUp(await network.create());
        await place.draft(await dao.governor.getAddress());
        await place.deploy("deployer");
        await enact("deployments/trial/dao-proposal/calls.json", "has this proposal already");
        expect(await place.check()).to.match(GREEN);

        const short = await dao.propose([GATED_CALL]);
        await dao.voteAndQueue(short, dao.proposer);
        await press("canceled");
        expect((await reviewer.reviewNewest()).state).to.equal("canceled");

        // A canceller in a seat reads the calls itself, and needs no record.
        if (hasSeat(kind)) return;

        const exempt = await dao.propose([
          { target: place.addressOf("RiskCanceller"), data: call("retire()") },
        ]);
        await dao.voteAndQueue(exempt, dao.proposer);
        await press("recorded");
        expect((await reviewer.reviewNewest()).exemptions).to.equal(undefined);
      });

    it("gets a warning from review exactly if the governor would refuse it", async () => {
      await setUp(await network.create());
      const fails = (attempt: Promise<unknown>): Promise<boolean> =>
        attempt.then(
          () => false,
          () => true,
        );

      const many = Array.from({ length: 11 }, (_, i) => ({ ...GATED_CALL, value: BigInt(i) }));
      const ofMany = await reviewer.reviewNewProposal(many, "Many");
      expect(String(ofMany.warnings).includes("takes at most 10")).to.equal(isBravo(kind));
      expect(await fails(dao.propose(many, "Many", dao.minnow))).to.equal(isBravo(kind));

      const twice = [GATED_CALL, GATED_CALL];
      const proposal = await dao.propose(twice);
      const block = await dao.proposer.provider!.getBlock("latest");
      const proposing = { target: addressOf(dao.governor), data: (await block!.getTransaction(0)).data };
      const reviews = [
        await reviewer.reviewNewProposal(twice, "Twice"),
        await reviewer.reviewNewProposal([proposing], "Propose it"),
        await reviewer.reviewNewest(),
      ];

      const isRefused = await fails(dao.voteAndQueue(proposal, dao.whale));
      for (const { warnings } of reviews)
        expect(String(warnings).includes("cannot queue")).to.equal(isRefused);
    });
  });
