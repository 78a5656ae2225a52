package labels

// Icons are stroked paths, centred on their origin and at most 16 px across.
const (
	IconLocked   = "M-5.5-1h11v8h-11zM-3.2-1v-2.6a3.2 3.2 0 0 1 6.4 0V-1"
	IconUnlocked = "M-6.5-1h11v8h-11zM1.5-1v-3a3 3 0 0 1 6 0v1"
	IconCheck    = "M-4 .3-1.2 3.2 4-3.2"
	IconCross    = "M-3.3-3.3 3.3 3.3M3.3-3.3-3.3 3.3"
	IconAlert    = "M0-5V1M0 4.6v.4"
	IconPause    = "M-2.3-4.5v9M2.3-4.5v9"
	IconSlow     = "M-4-5.5H4L-4 5.5H4Z"
	IconClock    = "M0-6A6 6 0 0 0 0 6 6 6 0 0 0 0-6M0-3V0l2.4 1.6"
	IconWaiting  = "M-5.5 0h1M-.5 0h1M4.5 0h1" // three dots
	IconPulse    = "M-7 1H-3L-1-5 2 5 4 1H7"
	IconShield   = "M0-6.5 5.5-4.5V0C5.5 3.5 3 5.5 0 7-3 5.5-5.5 3.5-5.5 0V-4.5Z"
	IconEye      = "M-8 0Q0-9 8 0Q0 9-8 0ZM0-.5v1"
	IconDatabase = "M-6-4.5c0-3.3 12-3.3 12 0s-12 3.3-12 0v9c0 3.3 12 3.3 12 0v-9M-6 0c0 3.3 12 3.3 12 0"
	IconCard     = "M-7.5-5h15V5h-15zM-7.5-1.5h15M-4.5 2h3"
	IconStock    = "M0-7 6.5-3.5v7L0 7-6.5 3.5v-7ZM-6.5-3.5 0 0 6.5-3.5M0 0V7"
	IconFile     = "M-5.5-7H2L5.5-3.5V7h-11zM-2.5 0h5M-2.5 3.5h5"
	IconBlind    = "M-8 0Q0-9 8 0Q0 9-8 0ZM-6 6 6-6"
	IconBolt     = "M1.5-6.5-4 1H0L-1.5 6.5 4-1H0Z"
	IconCrown    = "M-6 4-7-3.5-3-.5 0-5.5 3-.5 7-3.5 6 4Z"
	IconUnknown  = "M-3.2-3a3.2 3.2 0 1 1 4.8 2.8Q0 .7 0 2.2M0 5.6v.4" // a question mark
)
