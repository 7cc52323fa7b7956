// What `npm start`, `npm test` and the other commands run first: plain JavaScript, so that any Node from 20 on can. It
// installs and compiles what is missing, then hands over to a Node that is new enough with the command asked for. With
// --no-contracts nothing is compiled: models and data need none. With --demo the tools of tests and checks are left out,
// and with --replay the models' runtime for browsers too. After a change of a contract, the node's ABIs are written again
// first, except with --as-is.
// For --help and --version nothing is installed or compiled; only a Node that is too old is replaced first.
import { delimiter, dirname } from "node:path";
import { inRoot, say, SetupError } from "./common.mjs";
import { compile } from "./compile.mjs";
import { isDerivedStale, refreshDerived } from "./derived.mjs";
import { install } from "./install.mjs";
import { chooseNode, linkNode, useWritableFolders } from "./node.mjs";
import { runToEnd } from "./npm.mjs";

const OLDEST_NODE = 20;

async function prepare({ contracts, derives, needs, help }) {
  const major = Number(process.versions.node.split(".")[0]);
  if (major < OLDEST_NODE) {
    throw new SetupError(`Node ${process.versions.node} is too old: install Node ${OLDEST_NODE} or later.`);
  }
  useWritableFolders();
  const node = await chooseNode();
  // Node then strips and compiles each source once, not in every process: a node starts in half the time.
  process.env.NODE_COMPILE_CACHE ??= inRoot(".breakwater", "compiled");
  if (help) return node;
  // Deriving compiles every contract, and some of them import packages that the demo leaves out.
  await install(node, derives && isDerivedStale() ? "everything" : needs);
  linkNode(node);
  const folders = [inRoot("node_modules", ".bin"), ...(node === process.execPath ? [] : [dirname(node)])];
  process.env.PATH = [...folders, process.env.PATH].join(delimiter);
  process.env.HARDHAT_DISABLE_TELEMETRY = "true";
  if (derives) refreshDerived(node);
  if (contracts) compile(node);
  return node;
}

const given = process.argv.slice(2);
const first = given.findIndex((argument) => !argument.startsWith("--"));
const options = given.slice(0, first);
const [target, ...rest] = given.slice(first);
try {
  // In another scenario, a node may serve its page.
  const isReplay = options.includes("--replay") && !rest.some((word) => word.startsWith("--scenario"));
  const isDemo = options.includes("--replay") || options.includes("--demo");
  const needs = isReplay ? "replay" : isDemo ? "demo" : "everything";
  const help = ["--help", "-h", "--version"].some((word) => rest.includes(word));
  const contracts = !options.includes("--no-contracts");
  const node = await prepare({ contracts, derives: !options.includes("--as-is"), needs, help });
  const args = ["--disable-warning=ExperimentalWarning", target, ...rest];
  process.exitCode = (await runToEnd(node, args, { stdio: "inherit" })).code;
} catch (error) {
  if (!(error instanceof SetupError)) throw error;
  say(error.message);
  process.exitCode = error.exitCode;
}
