package laptop

import (
	"net/netip"
	"strings"
	"syscall"
	"unsafe"
)

// adapterAddresses lists the addresses with an older call that knows only IPv4. Under Wine, the
// call behind [net.Interfaces] can fail on the prefixes of IPv6 addresses.
func adapterAddresses() (list []Address) {
	adapters := make([]syscall.IpAdapterInfo, 64)
	size := uint32(len(adapters)) * uint32(unsafe.Sizeof(adapters[0]))
	if syscall.GetAdaptersInfo(&adapters[0], &size) != nil {
		return nil
	}
	text := func(b []byte) string {
		s, _, _ := strings.Cut(string(b), "\x00")
		return s
	}
	for a := &adapters[0]; a != nil; a = a.Next {
		for entry := &a.IpAddressList; entry != nil; entry = entry.Next {
			ip, _ := netip.ParseAddr(text(entry.IpAddress.String[:])) // rank drops an invalid one
			list = append(list, Address{IP: ip, Interface: text(a.Description[:])})
		}
	}
	return list
}
