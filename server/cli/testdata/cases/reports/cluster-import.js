import Redis from 'ioredis';
const redis = new Redis.Cluster([{ host: 'n1' }]); // eslint-disable-line no-unused-vars
