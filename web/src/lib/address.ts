/** From where an address can be opened: only on the server itself, only inside its network, or from anywhere. */
export type Reach = "loopback" | "private" | "public";

const loopback = /^(127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::1?\]|(.*\.)?localhost)$/;
const privateV4 =
  /^(10\.\d+|192\.168|169\.254|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$/;
const privateV6 = /^\[(f[cd][\da-f]{2}|fe[89ab][\da-f]):/;
const privateName = /^[^.:]+$|\.(local|lan|internal|localdomain|home\.arpa)$/;

/** Classifies an absolute URL by its host. A public name may still resolve to a private address, which a browser cannot see. */
export function reachOf(address: string): Reach {
  const host = new URL(address, "http://localhost").hostname;
  if (loopback.test(host)) {
    return "loopback";
  }
  return [privateV4, privateV6, privateName].some((r) => r.test(host)) ? "private" : "public";
}
