package timechart

// Icons are stroked paths, centered on their origin and at most 16 px across.
const (
	IconLock     = "M-5.5-1h11v8h-11zM-3.2-1v-2.6a3.2 3.2 0 0 1 6.4 0V-1"
	IconDatabase = "M-6-4.5c0-3.3 12-3.3 12 0s-12 3.3-12 0v9c0 3.3 12 3.3 12 0v-9M-6 0c0 3.3 12 3.3 12 0"
	IconCard     = "M-7.5-5h15V5h-15zM-7.5-1.5h15M-4.5 2h3"
	IconStock    = "M0-7 6.5-3.5v7L0 7-6.5 3.5v-7ZM-6.5-3.5 0 0 6.5-3.5M0 0V7"
	IconFile     = "M-5.5-7H2L5.5-3.5V7h-11zM-2.5 0h5M-2.5 3.5h5"
	IconClock    = "M0-6A6 6 0 0 0 0 6 6 6 0 0 0 0-6M0-3V0l2.4 1.6"
)

const iconLens = "M-1.5-5.5a4 4 0 0 0 0 8 4 4 0 0 0 0-8M1.5 1.5 5.5 5.5"
