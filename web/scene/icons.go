package scene

import "lockstep/internal/picture/timechart"

// Icons are stroked paths, centred on their origin and at most 16 px across.
const (
	iconLocked   = timechart.IconLock
	iconUnlocked = "M-6.5-1h11v8h-11zM1.5-1v-3a3 3 0 0 1 6 0v1"
	iconCheck    = "M-4 .3-1.2 3.2 4-3.2"
	iconCross    = "M-3.3-3.3 3.3 3.3M3.3-3.3-3.3 3.3"
	iconAlert    = "M0-5V1M0 4.6v.4"
	iconBlocked  = "M-3.5-3.5a5 5 0 0 0 7 7 5 5 0 0 0-7-7l7 7"
	iconPause    = "M-2.3-4.5v9M2.3-4.5v9"
	iconClock    = timechart.IconClock
	iconPulse    = "M-7 1H-3L-1-5 2 5 4 1H7"
	iconShield   = "M0-6.5 5.5-4.5V0C5.5 3.5 3 5.5 0 7-3 5.5-5.5 3.5-5.5 0V-4.5Z"
	iconEye      = "M-8 0Q0-9 8 0Q0 9-8 0ZM0-.5v1"
	iconDatabase = timechart.IconDatabase
	iconCard     = timechart.IconCard
	iconStock    = timechart.IconStock
	iconFile     = timechart.IconFile
)
