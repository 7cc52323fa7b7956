/** The address of the contract `Successions` on every chain. `deploy` creates it with the first replacement there. */
export const SUCCESSIONS = "0x8841b9653b1f4c7af5C0E4d7FA1db9C3A1EfEA81";
