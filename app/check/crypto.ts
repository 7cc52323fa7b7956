import { sha256, toUtf8Bytes } from "ethers";

/** What the node's sources take from node:crypto, for the browser: the hexadecimal sha256 of texts. */
export function createHash() {
  let text = "";
  const hash = {
    update: (more: string) => {
      text += more;
      return hash;
    },
    digest: () => sha256(toUtf8Bytes(text)).slice(2),
  };
  return hash;
}
