import Redis from 'ioredis';
import { db } from 'lockstep';
const redis = new Redis();
export async function handle({ op, key, value }) {
  if (op === 'write') {
    await db.set(key, value);
    const keys = await redis.smembers('tag:products');
    for (const k of keys) await redis.del(k);
    await redis.del('tag:products');
    return;
  }
  const hit = await redis.get(`q:${key}`);
  if (hit !== null) return hit;
  const row = await db.get(key);
  await redis.set(`q:${key}`, row.value);
  await redis.sadd('tag:products', `q:${key}`);
  return row.value;
}
