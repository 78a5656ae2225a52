import Redis from 'ioredis';
import { work, sleep } from 'lockstep';
const redis = new Redis();
for (let i = 0; i < 30; i++) {
  const token = await redis.getset('release_locks', '1');
  if (token !== null) { await sleep(1000); continue; }
  await redis.expire('release_locks', 10);
  try { await work(); } finally { await redis.del('release_locks'); }
  break;
}
