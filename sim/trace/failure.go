package trace

// DetailCallsWork is the Detail of a [FailNoWork] failure whose program does contain
// a call to work() or enter().
const DetailCallsWork = "work() is in the source"
