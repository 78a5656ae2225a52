package scene

// Icons are stroked paths, centred on their origin and at most 16 px across.
const (
	iconLocked   = "M-5.5-1h11v8h-11zM-3.2-1v-2.6a3.2 3.2 0 0 1 6.4 0V-1"
	iconUnlocked = "M-6.5-1h11v8h-11zM1.5-1v-3a3 3 0 0 1 6 0v1"
	iconCheck    = "M-4 .3-1.2 3.2 4-3.2"
	iconCross    = "M-3.3-3.3 3.3 3.3M3.3-3.3-3.3 3.3"
	iconAlert    = "M0-5V1M0 4.6v.4"
	iconBlocked  = "M-3.5-3.5a5 5 0 0 0 7 7 5 5 0 0 0-7-7l7 7"
	iconPause    = "M-2.3-4.5v9M2.3-4.5v9"
	iconClock    = "M0-6A6 6 0 0 0 0 6 6 6 0 0 0 0-6M0-3V0l2.4 1.6"
	iconPulse    = "M-7 1H-3L-1-5 2 5 4 1H7"
	iconShield   = "M0-6.5 5.5-4.5V0C5.5 3.5 3 5.5 0 7-3 5.5-5.5 3.5-5.5 0V-4.5Z"
	iconEye      = "M-8 0Q0-9 8 0Q0 9-8 0ZM0-.5v1"
	iconDatabase = "M-6-4.5c0-3.3 12-3.3 12 0s-12 3.3-12 0v9c0 3.3 12 3.3 12 0v-9M-6 0c0 3.3 12 3.3 12 0"
	iconCard     = "M-7.5-5h15V5h-15zM-7.5-1.5h15M-4.5 2h3"
	iconStock    = "M0-7 6.5-3.5v7L0 7-6.5 3.5v-7ZM-6.5-3.5 0 0 6.5-3.5M0 0V7"
	iconFile     = "M-5.5-7H2L5.5-3.5V7h-11zM-2.5 0h5M-2.5 3.5h5"
)
