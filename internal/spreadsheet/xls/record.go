package xls

import (
	"encoding/binary"
	"iter"
)

// The types of the records that are read ([MS-XLS] 2.3).
const (
	recordFormula    = 0x0006
	recordEOF        = 0x000A
	recordNote       = 0x001C
	recordDate1904   = 0x0022
	recordFilePass   = 0x002F
	recordFont       = 0x0031
	recordContinue   = 0x003C
	recordObj        = 0x005D
	recordBoundSheet = 0x0085
	recordPalette    = 0x0092
	recordMulRk      = 0x00BD
	recordRString    = 0x00D6 // a record of BIFF5; some programs write it in BIFF8
	recordXF         = 0x00E0
	recordMergeCells = 0x00E5
	recordSST        = 0x00FC
	recordLabelSst   = 0x00FD
	recordTxO        = 0x01B6
	recordNumber     = 0x0203
	recordLabel      = 0x0204
	recordBoolErr    = 0x0205
	recordString     = 0x0207
	recordRow        = 0x0208
	recordRK         = 0x027E
	recordFormat     = 0x041E
	recordBOF        = 0x0809
	recordXFExt      = 0x087D
)

// record reads the fields of one record in order, across its Continue records. A read beyond the end returns zeros and
// sets isShort, so a caller checks once, after all fields.
type record struct {
	kind      uint16
	part      []byte // what is unread of the current part
	continued []byte // the Continue records that follow, with their headers
	isShort   bool
}

// cutRecord splits the first record from data. It returns false if data ends within it.
func cutRecord(data []byte) (kind uint16, body, rest []byte, ok bool) {
	if len(data) < 4 {
		return 0, nil, nil, false
	}
	end := 4 + int(binary.LittleEndian.Uint16(data[2:]))
	if end > len(data) {
		return 0, nil, nil, false
	}
	return binary.LittleEndian.Uint16(data), data[4:end], data[end:], true
}

// substream yields the records from the BOF at the start of data to its EOF, without those of embedded charts. A
// record is valid until the next one. It yields ErrDamaged if data ends earlier, or if a record was too short for
// the fields that were read.
func substream(data []byte) iter.Seq2[*record, error] {
	return func(yield func(*record, error) bool) {
		var r record
		for depth := 0; ; {
			kind, body, rest, ok := cutRecord(data)
			if !ok || (depth == 0 && kind != recordBOF) {
				yield(nil, ErrDamaged)
				return
			}

			data = skipContinues(rest)
			r = record{kind: kind, part: body, continued: rest[:len(rest)-len(data)]}
			if kind == recordBOF {
				depth++
			}

			if depth == 1 && !yield(&r, nil) {
				return
			}
			if r.isShort {
				yield(nil, ErrDamaged)
				return
			}

			if kind == recordEOF {
				depth--
			}
			if depth == 0 {
				return
			}
		}
	}
}

// skipContinues returns data without the Continue records at its start.
func skipContinues(data []byte) []byte {
	for {
		kind, _, rest, ok := cutRecord(data)
		if !ok || kind != recordContinue {
			return data
		}
		data = rest
	}
}

// hasMore reports whether any byte is unread. It moves on to the next part if the current one is used up.
func (r *record) hasMore() bool {
	for len(r.part) == 0 && len(r.continued) > 0 {
		_, r.part, r.continued, _ = cutRecord(r.continued)
	}
	return len(r.part) > 0
}

func (r *record) readByte() int {
	if !r.hasMore() {
		r.isShort = true
		return 0
	}
	b := r.part[0]
	r.part = r.part[1:]
	return int(b)
}

func (r *record) readUint16() int { return r.readByte() | r.readByte()<<8 }

func (r *record) readUint32() uint32 { return uint32(r.readUint16()) | uint32(r.readUint16())<<16 }

func (r *record) readUint64() uint64 { return uint64(r.readUint32()) | uint64(r.readUint32())<<32 }

func (r *record) skip(n uint32) {
	for n > 0 && r.hasMore() {
		step := min(n, uint32(len(r.part)))
		r.part, n = r.part[step:], n-step
	}
	r.isShort = r.isShort || n > 0
}
