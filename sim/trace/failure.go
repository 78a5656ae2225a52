package trace

// DetailWorkNotReached is the Detail of a [FailNoWork] failure whose program does contain
// a call to work() or enter().
const DetailWorkNotReached = "work() was not reached"
