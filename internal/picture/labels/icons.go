package labels

import "lockstep/internal/picture/timechart"

// Icons are stroked paths, centred on their origin and at most 16 px across.
const (
	IconLocked   = timechart.IconLock
	IconUnlocked = "M-6.5-1h11v8h-11zM1.5-1v-3a3 3 0 0 1 6 0v1"
	IconCheck    = "M-4 .3-1.2 3.2 4-3.2"
	IconCross    = "M-3.3-3.3 3.3 3.3M3.3-3.3-3.3 3.3"
	IconAlert    = "M0-5V1M0 4.6v.4"
	IconPause    = "M-2.3-4.5v9M2.3-4.5v9"
	IconClock    = timechart.IconClock
	IconPulse    = "M-7 1H-3L-1-5 2 5 4 1H7"
	IconShield   = "M0-6.5 5.5-4.5V0C5.5 3.5 3 5.5 0 7-3 5.5-5.5 3.5-5.5 0V-4.5Z"
	IconEye      = "M-8 0Q0-9 8 0Q0 9-8 0ZM0-.5v1"
	IconDatabase = timechart.IconDatabase
	IconCard     = timechart.IconCard
	IconStock    = timechart.IconStock
	IconFile     = timechart.IconFile
	IconBlind    = "M-8 0Q0-9 8 0Q0 9-8 0ZM-6 6 6-6"
	IconBolt     = "M1.5-6.5-4 1H0L-1.5 6.5 4-1H0Z"
	IconCrown    = "M-6 4-7-3.5-3-.5 0-5.5 3-.5 7-3.5 6 4Z"
)
