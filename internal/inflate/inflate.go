// Package inflate decompresses DEFLATE streams (RFC 1951) for the browser client.
//
// The client cannot afford compress/flate, which links fmt, os and time into a module that has no
// other use for them. This decoder reads one bit at a time, which is fast enough for the program
// in a link. The server uses compress/flate, and the tests compare the two.
package inflate

const (
	maxCodeLength = 15
	endOfBlock    = 256

	literalSymbols  = 286
	distanceSymbols = 30
)

// The block types.
const (
	blockStored = iota
	blockFixed
	blockDynamic
)

// Decode decompresses a stream. It reports false unless the input is exactly one valid stream that
// holds at most limit bytes.
func Decode(stream string, limit int) ([]byte, bool) {
	d := decoder{in: stream, limit: limit}
	for last := false; !last && !d.failed; {
		last = d.bits(1) == 1
		switch d.bits(2) {
		case blockStored:
			d.storedBlock()
		case blockFixed:
			d.compressedBlock(fixedCodes())
		case blockDynamic:
			d.compressedBlock(d.dynamicCodes())
		default:
			d.failed = true
		}
	}
	if d.failed || (d.offset+7)/8 != len(stream) {
		return nil, false
	}
	return d.out, true
}

// decoder holds the state of one stream. Once it has failed, its reads return 0.
type decoder struct {
	in     string
	offset int // in bits
	out    []byte
	limit  int
	failed bool
}

// require fails the stream unless ok is true. It reports whether decoding can continue.
func (d *decoder) require(ok bool) bool {
	d.failed = d.failed || !ok
	return !d.failed
}

// bits reads an n-bit number, least significant bit first.
func (d *decoder) bits(n int) (value int) {
	if !d.require(d.offset+n <= 8*len(d.in)) {
		return 0
	}
	for i := range n {
		value |= int(d.in[d.offset/8]>>(d.offset%8)&1) << i
		d.offset++
	}
	return value
}

func (d *decoder) storedBlock() {
	d.bits(-d.offset & 7) // skip to the next byte
	n, complement := d.bits(16), d.bits(16)
	start := d.offset / 8
	if d.require(n^complement == 0xffff && start+n <= len(d.in) && len(d.out)+n <= d.limit) {
		d.out = append(d.out, d.in[start:start+n]...)
		d.offset += 8 * n
	}
}

func (d *decoder) compressedBlock(literals, distances *code) {
	for {
		symbol := d.symbol(literals)
		if d.failed || symbol == endOfBlock {
			return
		}
		if symbol > endOfBlock {
			d.copyMatch(symbol, distances)
		} else if d.require(len(d.out) < d.limit) {
			d.out = append(d.out, byte(symbol))
		}
	}
}

// copyMatch repeats earlier output, given the symbol for its length (section 3.2.5).
func (d *decoder) copyMatch(symbol int, distances *code) {
	length := 258
	if symbol != literalSymbols-1 {
		length = 3 + d.extend(symbol-endOfBlock-1, 4)
	}
	distanceSymbol := d.symbol(distances)
	distance := 1 + d.extend(distanceSymbol, 2)
	if d.require(symbol < literalSymbols && distanceSymbol < distanceSymbols && distance <= len(d.out) && len(d.out)+length <= d.limit) {
		for range length {
			d.out = append(d.out, d.out[len(d.out)-distance])
		}
	}
}

// extend reads the extra bits of a length or distance symbol, and returns its value, counted from
// 0. The first two groups of symbols have no extra bits, and each later group has one more.
func (d *decoder) extend(symbol, groupSize int) int {
	if symbol < groupSize {
		return symbol
	}
	extra := symbol/groupSize - 1
	return (groupSize+symbol%groupSize)<<extra + d.bits(extra)
}

// code is a canonical Huffman code (section 3.2.2).
type code struct {
	counts  [maxCodeLength + 1]int // the number of codewords of each length
	symbols []int                  // in the order of their codewords
	valid   bool
}

// newCode builds the code that gives each symbol a codeword of its length, or none for 0.
func newCode(lengths []int) *code {
	c, unused := &code{}, 1
	for length := 1; length <= maxCodeLength; length++ {
		for symbol, n := range lengths {
			if n == length {
				c.counts[length]++
				c.symbols = append(c.symbols, symbol)
			}
		}
		unused = 2*unused - c.counts[length]
	}
	// A code must use every codeword, unless it is empty or has a single one-bit codeword.
	c.valid = unused == 0 || len(c.symbols) == 0 || len(c.symbols) == 1 && c.counts[1] == 1
	return c
}

// symbol reads one codeword.
func (d *decoder) symbol(c *code) int {
	rank, shorter := 0, 0 // the rank among codewords of this length, and the number of shorter ones
	for _, count := range c.counts[1:] {
		if rank += d.bits(1); rank < count {
			return c.symbols[shorter+rank]
		}
		rank, shorter = 2*(rank-count), shorter+count
	}
	d.failed = true
	return 0
}

// fixedCodes returns the codes of section 3.2.6. Each has two symbols that a stream may not use.
func fixedCodes() (literals, distances *code) {
	var lengths []int
	for _, span := range [...]struct{ symbols, length int }{{144, 8}, {112, 9}, {24, 7}, {8, 8}, {32, 5}} {
		lengths = appendRepeated(lengths, span.length, span.symbols)
	}
	return newCode(lengths[:literalSymbols+2]), newCode(lengths[literalSymbols+2:])
}

// dynamicCodes reads a block's own codes, whose lengths are encoded with a third (section 3.2.7).
func (d *decoder) dynamicCodes() (literals, distances *code) {
	literalCount, distanceCount := 257+d.bits(5), 1+d.bits(5)
	order := [...]int{16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15}
	var header [len(order)]int
	for _, symbol := range order[:4+d.bits(4)] {
		header[symbol] = d.bits(3)
	}
	lengthCode := newCode(header[:])
	d.require(lengthCode.valid && literalCount <= literalSymbols && distanceCount <= distanceSymbols)

	var lengths []int
	for len(lengths) < literalCount+distanceCount && !d.failed {
		switch symbol := d.symbol(lengthCode); symbol {
		case 16:
			if d.require(len(lengths) > 0) {
				lengths = appendRepeated(lengths, lengths[len(lengths)-1], 3+d.bits(2))
			}
		case 17:
			lengths = appendRepeated(lengths, 0, 3+d.bits(3))
		case 18:
			lengths = appendRepeated(lengths, 0, 11+d.bits(7))
		default:
			lengths = append(lengths, symbol)
		}
	}
	if !d.require(len(lengths) == literalCount+distanceCount) {
		return &code{}, &code{}
	}
	literals, distances = newCode(lengths[:literalCount]), newCode(lengths[literalCount:])
	d.require(literals.valid && distances.valid)
	return literals, distances
}

func appendRepeated(list []int, value, times int) []int {
	for range times {
		list = append(list, value)
	}
	return list
}
