// The chain of `breakwater start` runs in its process. The contracts are compiled already.
import hardhatEthers from "@nomicfoundation/hardhat-ethers";

export default { plugins: [hardhatEthers], solidity: "0.8.37" };
