// Plays the DAO on the chain of `dev`: it proposes what `deploy` has written, votes for it, and executes it.
// Usage, in the folder of `dev`: node pass-vote.js PAGE_URL RPC_URL
import { existsSync, readFileSync } from "node:fs";
import { Contract, JsonRpcProvider, isError } from "ethers";

const CALLS_FILE = "deployments/dev/proposal/calls.json";
/** The visitor and seven other members of the DAO. Together they reach the highest quorum. */
const VOTERS = [1, 24, 25, 26, 27, 28, 29, 30];
const FOR = 1;
const ABI = [
  "function castVote(uint256 proposalId, uint8 support)",
  "event ProposalCreated(uint256 id, address, address[], uint256[], string[], bytes[], uint256, uint256, string)",
];

async function skipToNextStage(pageUrl, id) {
  const body = JSON.stringify({ action: "skip", vote: String(id) });
  const response = await fetch(new URL("/dev/action", pageUrl), { method: "POST", body });

  const { news, error } = await response.json();
  if (!response.ok) throw new Error(error);
  console.log(news);
}

async function passVote(pageUrl, rpcUrl) {
  if (rpcUrl === undefined) throw new Error("Name the page and the endpoint that dev has printed.");
  if (!existsSync(CALLS_FILE))
    throw new Error(`There is no ${CALLS_FILE}: run deploy in the folder of dev, and then this script.`);

  const { governor: calls } = JSON.parse(readFileSync(CALLS_FILE, "utf8"));
  const provider = new JsonRpcProvider(rpcUrl);
  const voters = await Promise.all(VOTERS.map((index) => provider.getSigner(index)));
  const governor = new Contract(calls.address, ABI, provider);
  const send = async (data) => (await voters[0].sendTransaction({ to: calls.address, data })).wait();

  const { logs } = await send(calls.propose).catch((error) => {
    if (!isError(error, "CALL_EXCEPTION")) throw error;
    throw new Error(
      "The governor refuses the proposal, perhaps because it was made before. Run deploy, and read its last line.",
    );
  });
  const { id } = logs.map((log) => governor.interface.parseLog(log)).find(Boolean).args;
  await skipToNextStage(pageUrl, id);

  for (const voter of voters) await (await governor.connect(voter).castVote(id, FOR)).wait();
  await skipToNextStage(pageUrl, id);

  await send(calls.queue);
  await skipToNextStage(pageUrl, id);

  await send(calls.execute);
  console.log("The proposal is executed.");
}

await passVote(...process.argv.slice(2)).catch((error) => {
  console.error(error.shortMessage ?? error.message);
  process.exit(1);
});
