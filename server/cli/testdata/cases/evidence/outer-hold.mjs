import Redis from 'ioredis';
import { id, work, sleep } from 'lockstep';

const TAKE = `if redis.call('EXISTS', KEYS[1]) == 1 and redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 then return 0 end
local count = redis.call('HINCRBY', KEYS[1], ARGV[1], 1) redis.call('PEXPIRE', KEYS[1], 6000) return count`;
const GIVE = `if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 then return -1 end
local count = redis.call('HINCRBY', KEYS[1], ARGV[1], -1) if count == 0 then redis.call('DEL', KEYS[1]) end return count`;
const redis = new Redis(process.env.REDIS_URL);

async function withLock(job) {
  for (let attempt = 0; !await redis.eval(TAKE, 1, 'lock:log', id); attempt++) {
    if (attempt === 40) return;
    await sleep(500);
  }
  try { await job(); } finally { await redis.eval(GIVE, 1, 'lock:log', id); }
}

await withLock(async () => {
  for (let i = 0; i < 8; i++) {
    await withLock(work);
    await sleep(4000);
  }
});
