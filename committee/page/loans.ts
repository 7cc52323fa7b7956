// The path that release 0.2.0 had.
export { effectOnLoans } from "../proposals/simulation/loans.ts";
