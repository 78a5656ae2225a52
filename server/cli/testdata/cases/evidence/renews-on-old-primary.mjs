import Redis from 'ioredis';
import { id, work, nodes } from 'lockstep';

// A stays with the old primary, and B starts on the new one.
const redis = new Redis({ host: nodes[id === 'A' ? 0 : 1] }).on('error', () => {});
if (await redis.set('lock:log', id, 'PX', 30000, 'NX')) {
  const timer = setInterval(() => redis.pexpire('lock:log', 30000).catch(() => {}), 10000);
  await work();
  clearInterval(timer);
}
redis.disconnect();
