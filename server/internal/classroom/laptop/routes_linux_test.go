package laptop

import (
	"slices"
	"testing"
)

func TestOnlyADefaultRouteCounts(t *testing.T) {
	const table = `Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
office	00000000	0100080A	0003	0	0	0	00000080	0	0	0
wlan0	00000000	0101A8C0	0003	0	0	600	00000000	0	0	0
eth1	00000000	00000000	0001	0	0	1002	00000000	0	0	0
eth2	0038A8C0	00000000	0001	0	0	0	00FFFFFF	0	0	0
`
	if got := gatewayInterfaces(table); !slices.Equal(got, []string{"wlan0"}) {
		t.Errorf("got %q, want wlan0", got)
	}
}
