import { getAddress } from "ethers";
import { address } from "../../../committee/lib/schema.ts";

/** With its checksum, as a plan has addresses. */
export const addressSchema = address.transform(getAddress);
