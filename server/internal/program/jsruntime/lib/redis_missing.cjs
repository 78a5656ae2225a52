// The methods of the real Redis clients that Lockstep's lack. Calling one ends the process,
// because a program could catch the TypeError of a method that does not exist.
const { unsupported } = require("./socket.cjs");

const NODE_REDIS = `
  aclCat aclDelUser aclDryRun aclGenPass aclGetUser aclList aclLoad aclLog aclLogReset aclSave aclSetUser aclUsers aclWhoAmI asap asking auth
  bgRewriteAof bgSave bitCount bitField bitFieldRo bitOp bitPos blmPop bzmPop clientCaching clientGetName clientGetRedir clientId clientInfo
  clientKill clientList clientNoEvict clientNoTouch clientPause clientSetName clientTracking clientTrackingInfo clientUnpause clusterAddSlots
  clusterAddSlotsRange clusterBumpEpoch clusterCountFailureReports clusterCountKeysInSlot clusterDelSlots clusterDelSlotsRange clusterFailover
  clusterFlushSlots clusterForget clusterGetKeysInSlot clusterInfo clusterKeySlot clusterLinks clusterMeet clusterMyId clusterMyShardId
  clusterNodes clusterReplicas clusterReplicate clusterReset clusterSaveConfig clusterSetConfigEpoch clusterSetSlot clusterSlots command
  commandCount commandGetKeys commandGetKeysAndFlags commandInfo commandList configGet CONFIGRESETASTAT configResetStat configRewrite
  configSet copy dump extendPubSubChannelListeners extendPubSubListeners fCall fCallRo functionDelete functionDump functionFlush functionKill
  functionList functionListWithCode functionLoad functionRestore functionStats geoAdd geoDist geoHash geoPos geoRadius geoRadiusByMember
  geoRadiusByMemberRo geoRadiusByMemberRoWith geoRadiusByMemberStore geoRadiusByMemberWith geoRadiusRo geoRadiusRoWith geoRadiusStore
  geoRadiusWith geoSearch geoSearchStore geoSearchWith getPubSubListeners hello hExpire hExpireAt hExpireTime hGetDel hGetEx hPersist hpExpire
  hpExpireAt hpExpireTime hpTTL hRandField hRandFieldCount hRandFieldCountWithValues hScanNoValues hScanNoValuesIterator hScanValuesIterator
  hSetEx hStrLen hTTL lastSave latencyDoctor latencyGraph latencyHistory latencyLatest latencyReset lcs lcsIdx lcsIdxWithMatchLen lcsLen
  legacy lmPop LOLWUT lPosCount memoryDoctor memoryMallocStats memoryPurge memoryStats memoryUsage migrate moduleList moduleLoad moduleUnload
  monitor move objectEncoding objectFreq objectIdleTime objectRefCount pfAdd pfCount pfMerge pubSubChannels pubSubNumPat pubSubNumSub
  pubSubShardChannels pubSubShardNumSub randomKey readonly reAuthenticate replicaOf reset resetIfDirty restore restoreAsking role scriptDebug
  scriptKill sDiff sDiffStore setDirtyWatch sInter sInterCard sInterStore sMove sort sortRo sortStore sPop sPopCount sPublish sRandMember
  sRandMemberCount sSubscribe sUnion sUnionStore sUnsubscribe swapDb vAdd vCard vDim vEmb vEmbRaw vGetAttr vInfo vLinks vLinksWithScores
  vRandMember vRem vSetAttr vSim vSimWithScores withTypeMapping xAckDel xDelEx xSetId zAddIncr zDiff zDiffStore zDiffWithScores zInter
  zInterCard zInterStore zInterWithScores zmPop zRandMember zRandMemberCount zRandMemberCountWithScores zRangeStore zRankWithScore zUnion
  zUnionStore zUnionWithScores
`;

const IOREDIS = `
  acl addBuiltinCommand asking auth bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos command createBuiltinCommand debug dump
  failover fcall fcall_ro function geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch
  geosearchstore getBuiltinCommands hello hexpire hpexpire hrandfield lastsave latency lcs lolwut memory migrate module monitor object pfadd
  pfcount pfdebug pfmerge pfselftest psync randomkey readonly readwrite replconf replicaof reset restore restore-asking save sdiff sdiffstore
  sendCommand shutdown sinter sintercard sinterstore slaveof slowlog smove sort sort_ro spop spublish srandmember ssubscribe substr sunion
  sunionstore sunsubscribe sync xdelex xsetid zdiff zdiffstore zinter zintercard zinterstore zrandmember zrangestore zunion zunionstore
`;

/** @param {string} list @param {string} name */
const has = (list, name) => name !== "" && (list.includes(` ${name} `) || list.includes(` ${name}\n`));

/** @param {string} client @param {string} method */
const refuse = (client, method) => () => unsupported(`The ${method} method of ${client}`);

module.exports = {
  /** Returns a function for a missing method or its upper-case alias, or else undefined. @param {string} method */
  missingInNodeRedis(method) {
    const isAlias = method === method.toUpperCase() && has(NODE_REDIS.toUpperCase(), method.replace(/[_-]/g, ""));
    return isAlias || has(NODE_REDIS, method) ? refuse("node-redis", method) : undefined;
  },
  /** The same for ioredis. @param {string} method @param {string} name The method without the suffix Buffer. */
  missingInIORedis: (method, name) => (has(IOREDIS, name) ? refuse("ioredis", method) : undefined),
};
