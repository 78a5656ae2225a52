package laptop

import (
	"net"
	"net/netip"
	"slices"
	"strings"
)

// Address is an IPv4 address of this computer.
type Address struct {
	IP        netip.Addr
	Interface string
	Tunnel    bool // the interface is point-to-point
}

// virtualInterfaces start the lowercase names that VPNs, containers and virtual machines use.
var virtualInterfaces = []string{
	"br-", "bridge", "cni", "docker", "flannel", "lxc", "lxd", "podman", "vbox", "veth", "virbr", "virtualbox", "vmnet", "vmware",
	"openvpn", "ppp", "tailscale", "tap", "tun", "utun", "wg", "zerotier", "zt",
}

// isVirtual reports whether phones in the same room are unlikely to reach the address.
func (a Address) isVirtual() bool {
	return a.Tunnel || slices.ContainsFunc(virtualInterfaces, func(prefix string) bool { return strings.HasPrefix(strings.ToLower(a.Interface), prefix) })
}

// Addresses returns the addresses that other devices might reach, the most likely first. It
// returns none if the system cannot list them.
func Addresses() []Address {
	var list []Address
	interfaces, err := net.Interfaces()
	if err != nil {
		return rank(adapterAddresses())
	}
	for _, i := range interfaces {
		if i.Flags&net.FlagRunning == 0 {
			continue
		}
		addrs, _ := i.Addrs()
		for _, a := range addrs {
			if network, ok := a.(*net.IPNet); ok {
				ip, _ := netip.AddrFromSlice(network.IP) // rank drops an invalid one
				list = append(list, Address{ip.Unmap(), i.Name, i.Flags&net.FlagPointToPoint != 0})
			}
		}
	}
	return rank(list)
}

func rank(all []Address) []Address {
	var physical, virtual []Address
	for _, a := range all {
		switch {
		case !a.IP.Is4() || !a.IP.IsGlobalUnicast():
		case a.isVirtual():
			virtual = append(virtual, a)
		default:
			physical = append(physical, a)
		}
	}
	return append(physical, virtual...)
}
