import Redis from 'ioredis';
import { id, work } from 'lockstep';
const r = new Redis();
const take = (k, ms) => r.set(k, id, 'PX', ms, 'NX');
async function busy() { if (!(await take('lock:job', 60000))) return true; await r.del('lock:job'); return false; }
if (!(await busy()) && await take('turn:0005', 3600000) && await take('lock:job', 60000)) { await work(); await r.del('lock:job'); }
await r.quit();
