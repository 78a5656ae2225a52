import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
import { sleep, work } from 'lockstep';

const redis = new Redis();
const mine = randomUUID();
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";

async function* rounds() { for (;;) { yield; await sleep(80); } }
for await (const _ of rounds()) if (await redis.set('lock:till', mine, 'PX', 4000, 'NX')) break; // eslint-disable-line no-unused-vars
await work();
await redis.eval(FREE, 1, 'lock:till', mine);
redis.disconnect();
