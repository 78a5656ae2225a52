package laptop

import (
	"os"
	"slices"
	"strings"
)

// addRoutes sets Gateway from the kernel's routing table, if that can be read.
func addRoutes(list []Address) {
	table, _ := os.ReadFile("/proc/net/route")
	names := gatewayInterfaces(string(table))
	for i, a := range list {
		list[i].Gateway = slices.Contains(names, a.Interface)
	}
}

func gatewayInterfaces(table string) (names []string) {
	const name, gateway, mask, zero = 0, 2, 7, "00000000"
	for line := range strings.Lines(table) {
		if f := strings.Fields(line); len(f) > mask && f[mask] == zero && f[gateway] != zero {
			names = append(names, f[name])
		}
	}
	return names
}
