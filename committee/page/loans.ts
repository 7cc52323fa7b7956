// The path that release 0.2.0 had.
export { effectOnLoans } from "../governance/simulation/loans.ts";
