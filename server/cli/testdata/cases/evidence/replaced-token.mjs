import Redis from 'ioredis';
import { id, work, sleep } from 'lockstep';
const redis = new Redis();
while (!await redis.set('task:lock', id, 'PX', 5000, 'NX')) await sleep(50);
setTimeout(() => redis.set('task:lock', 'running', 'PX', 50), 20);
await work();
await redis.del('task:lock');
