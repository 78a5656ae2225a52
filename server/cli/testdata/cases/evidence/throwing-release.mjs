import Redis from 'ioredis';
import { id, work, sleep } from 'lockstep';
const redis = new Redis();
while (!await redis.set('lock:log', id, 'PX', 5000, 'NX')) await sleep(500);
await work();
const n = await redis.eval("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0", 1, 'lock:log', id);
if (!n) throw new Error('cannot release');
