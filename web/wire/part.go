package wire

import (
	"encoding/binary"

	"lockstep/sim/trace"
)

// PartEnd follows the last batch of a part that does not complete its run; see [Ask.Part].
type PartEnd struct {
	ID     uint64
	Next   int        // the first event that was not sent
	RunEnd trace.Time // the time of the run's last event
}

// To returns the ID of the request.
func (p *PartEnd) To() uint64 { return p.ID }

// AppendPartEnd appends the frame of p.
func AppendPartEnd(b []byte, p PartEnd) []byte {
	b = append(b, Version, tagPart)
	for _, n := range [...]uint64{p.ID, uint64(p.Next), uint64(p.RunEnd)} {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

func readPartEnd(b []byte) (Answer, error) {
	b, err := readHeader(b, tagPart)
	var n [3]int
	for i := 0; i < len(n) && err == nil; i++ {
		n[i], b, err = readNumber(b)
	}
	if err != nil {
		return nil, err
	}
	if len(b) > 0 {
		return nil, ErrMalformed
	}
	return &PartEnd{ID: uint64(n[0]), Next: n[1], RunEnd: trace.Time(n[2])}, nil
}
