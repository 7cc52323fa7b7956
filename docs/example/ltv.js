// Shows the lender's LTV: npx hardhat run ltv.js --network localhost
import { network } from "hardhat";
import { findLender } from "./local.js";

const market = await findLender(await network.create());
if (market === null) throw new Error("The lender is not on this chain: run deploy.js first.");

const { ltvBps } = await market.lender.termsOf(market.asset);
console.log(`PEARL's LTV is ${Number(ltvBps) / 100} %.`);
