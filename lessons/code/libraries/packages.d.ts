// The parts of the embedded lock libraries that these programs use.
declare module "redlock@4" {
  export default class Redlock {
    constructor(clients: unknown[]);
    lock(resource: string, ttl: number): Promise<{ unlock(): Promise<void> }>;
    quit(): Promise<unknown>;
  }
}

declare module "@sesamecare-oss/redlock" {
  export { default as Redlock } from "redlock";
}

declare module "simple-redis-mutex" {
  type Release = (() => Promise<void>) & { fencingToken: number; refreshTimeout(): Promise<void> };
  export function lock(client: unknown, name: string): Promise<Release>;
}
