import Redis from 'ioredis';
import { id, work, sleep } from 'lockstep';
const redis = new Redis();
const ttlMs = 500;
while (!await redis.setnx('task:lock', id)) await sleep(50);
await redis.expire('task:lock', Math.floor(ttlMs / 1000));
await work();
await redis.del('task:lock');
