import { once } from "node:events";
import { createServer } from "node:net";
import { messageOf } from "../../committee/lib/errors.ts";
import { DevError } from "./errors.ts";

export const HOST = "127.0.0.1";

export interface Ports {
  /** Of the chain's endpoint. */
  readonly port: number;
  readonly pagePort: number;
}

/** Refuses a port that is in use, before anything is compiled or an earlier run's files are replaced. */
export async function checkPorts({ port, pagePort }: Ports): Promise<void> {
  await checkPort(port, "--port");
  await checkPort(pagePort, "--page-port");
}

async function checkPort(port: number, option: string): Promise<void> {
  const server = createServer().listen(port, HOST);

  try {
    await once(server, "listening");
  } catch (error) {
    const isTaken = (error as NodeJS.ErrnoException).code === "EADDRINUSE";
    const why = isTaken
      ? "is in use: stop the program that has it,"
      : `cannot be used (${messageOf(error)}): free it,`;
    throw new DevError(`Port ${port} on ${HOST} ${why} or give another ${option}.`, error);
  }

  await once(server.close(), "close");
}
