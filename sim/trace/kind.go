package trace

// Kind is the type of an event.
type Kind uint8

// The event kinds. The binary encoding stores their values, so add new ones at the end.
const (
	Start     Kind = iota + 1 // describes the run, its nodes and its clients
	Phase                     // a process starts a step of its algorithm
	Send                      // a message is sent
	Deliver                   // a message arrives
	Drop                      // a message is lost
	Timeout                   // a process stops waiting for a message
	Exec                      // a node ran a command
	Expire                    // a key expired on a node
	Decide                    // a client evaluated the replies to an attempt or a renewal
	Hold                      // a client begins to believe that it holds the lock
	Extend                    // the client renewed its lock
	Lost                      // the client learned that its lock expired or was lost
	Release                   // the client released its lock
	Enter                     // a client enters the critical section
	Leave                     // a client leaves the critical section
	Write                     // a write reached the resource
	Read                      // a read reached the resource
	Replicate                 // a replica applied its primary's changes
	SDown                     // one sentinel considers a node down; with OK, up again
	ODown                     // a quorum of sentinels considers a node down
	Promote                   // a replica became the primary
	Demote                    // a node became a replica of another (From); Keys lists the resulting changes
	Fault                     // a fault was injected
	Heal                      // a fault ended
	ClockSet                  // a clock stepped or changed its rate
	Violation                 // an invariant was violated
	End                       // why the run stopped, and the verdict
	Log                       // a program wrote to its console
	Failure                   // a program threw, hung or never did the work
	Request                   // a request reaches a client
	Answer                    // the client's handler returned or threw
	Query                     // a query reaches the table
	Result                    // the table completes a query
)

// kinds lists each kind's name and fields. Optional fields are omitted when zero. Add a
// new field at the end of optional: its index is its bit in the binary encoding, and runs
// that do not use it keep their hash.
var kinds = [...]struct {
	name     string
	required fieldList
	optional fieldList
}{
	Start:     {"start", fieldList{fRun, fEngine, fNodes, fClients}, fieldList{fResources, fLockSets, fPriorities, fCapacities, fCount, fSince, fArrive, fLasts, fTables, fRules, fUntil}},
	Phase:     {"phase", fieldList{fWho, fPhase}, fieldList{fActivity, fAttempt, fLasts, fLocal, fFile, fLine, fWhy}},
	Send:      {"send", fieldList{fMsg, fFrom, fTo}, fieldList{fCmd, fReply, fArrive, fLocal, fFile, fLine, fPurpose, fOk, fActivity, fKeys, fRequest}},
	Deliver:   {"deliver", fieldList{fMsg, fWho}, fieldList{fDiscarded}},
	Drop:      {"drop", fieldList{fMsg, fWho, fWhy}, fieldList{fBy}},
	Timeout:   {"timeout", fieldList{fMsg, fWho}, fieldList{fLocal, fFile, fLine, fPurpose, fActivity}},
	Exec:      {"exec", fieldList{fNode, fCmd, fReply}, fieldList{fMsg, fWho, fKeys, fLocal, fPurpose, fOk}},
	Expire:    {"expire", fieldList{fNode, fKey}, fieldList{fLocal}},
	Decide:    {"decide", fieldList{fWho, fAttempt, fAcks, fNeed, fElapsed, fDrift, fValidity, fOk, fWhy}, fieldList{fLocal, fFile, fLine, fActivity}},
	Hold:      {"hold", fieldList{fWho, fKey, fToken, fUntil}, fieldList{fAttempt, fFence, fLocal, fFile, fLine}},
	Extend:    {"extend", fieldList{fWho, fKey, fToken, fUntil}, fieldList{fAttempt, fFence, fLocal, fFile, fLine, fActivity}},
	Lost:      {"lost", fieldList{fWho, fKey, fToken}, fieldList{fUntil, fFence, fWhy, fLocal, fFile, fLine, fActivity}},
	Release:   {"release", fieldList{fWho, fKey, fToken}, fieldList{fOk, fFence, fWhy, fLocal, fFile, fLine}},
	Enter:     {"enter", fieldList{fWho, fResource}, fieldList{fFence, fLocal, fFile, fLine, fTask, fKey, fShared, fOp}},
	Leave:     {"leave", fieldList{fWho, fResource}, fieldList{fWhy, fLocal, fFile, fLine, fTask}},
	Write:     {"write", fieldList{fWho, fResource, fOp, fOk}, fieldList{fFence, fWhy, fValue, fMsg, fVersion, fBase}},
	Read:      {"read", fieldList{fWho, fResource, fOp, fOk}, fieldList{fFence, fWhy, fValue, fMsg, fVersion}},
	Replicate: {"replicate", fieldList{fNode, fFrom}, fieldList{fKeys, fMsg, fWhy, fLocal}},
	SDown:     {"sdown", fieldList{fWho, fNode}, fieldList{fOk}},
	ODown:     {"odown", fieldList{fNode, fVotes}, fieldList{fWho}},
	Promote:   {"promote", fieldList{fNode}, fieldList{fFrom, fVotes, fWho}},
	Demote:    {"demote", fieldList{fNode}, fieldList{fFrom, fKeys, fWho}},
	Fault:     {"fault", fieldList{fWhat, fWho, fBy}, fieldList{fLasts, fData, fWhy, fLinks, fPPM, fMsg, fArrive, fKey, fKeys, fOffset, fRate}},
	Heal:      {"heal", fieldList{fWhat, fWho, fBy}, fieldList{fData, fWhy, fLinks}},
	ClockSet:  {"clock", fieldList{fWho, fOffset, fRate}, fieldList{fLocal}},
	Violation: {"violation", fieldList{fRule, fWho, fDetail, fPromised}, fieldList{fSince, fWith, fNode, fKey, fResource, fMsg, fRequest, fValue, fVersion, fBase, fElapsed, fCount, fWhy, fLasts, fNeed}},
	End:       {"end", fieldList{fWhy, fVerdict}, fieldList{fHash}},
	Log:       {"log", fieldList{fWho, fWhat, fDetail}, fieldList{fLocal, fFile, fLine}},
	Failure:   {"failure", fieldList{fWho, fWhat}, fieldList{fDetail, fLocal, fFile, fLine}},
	Request:   {"request", fieldList{fWho, fRequest, fOp}, fieldList{fKey, fValue, fWhy}},
	Answer:    {"answer", fieldList{fWho, fRequest, fOp, fOk, fElapsed}, fieldList{fKey, fValue, fVersion, fDetail, fLocal, fFile, fLine, fMsg}},
	Query:     {"query", fieldList{fWho, fResource, fOp, fMsg}, fieldList{fRequest, fKey, fValue, fWhy, fFile, fLine}},
	Result:    {"result", fieldList{fWho, fResource, fOp, fMsg, fOk, fElapsed}, fieldList{fRequest, fKey, fValue, fVersion, fWhy}},
}

type fieldList []field

// String returns the kind's JSON name.
func (k Kind) String() string {
	if k.Valid() {
		return kinds[k].name
	}
	return "unknown"
}

// Valid reports whether k is a defined kind.
func (k Kind) Valid() bool { return k >= Start && int(k) < len(kinds) }

// KindNamed returns the kind with the given JSON name, and whether there is one.
func KindNamed(name string) (Kind, bool) {
	for k := Start; k.Valid(); k++ {
		if kinds[k].name == name {
			return k, true
		}
	}
	return 0, false
}
