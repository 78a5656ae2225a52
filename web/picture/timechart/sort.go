package timechart

import "sort"

// sortStable does what slices.SortStableFunc does. That function adds about 15 kB to the viewer for each
// type of struct that it sorts, while this one shares a single copy of the algorithm.
func sortStable[E any](list []E, compare func(a, b E) int) {
	sort.SliceStable(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}
