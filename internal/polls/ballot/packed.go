package ballot

import (
	"encoding/binary"
	"iter"
	"strings"
)

// packedLines stores a roll's lines compactly and without pointers for the garbage collector to scan. A roll of a
// million lines is thus decrypted once, not again after its heads are counted.
type packedLines struct{ all strings.Builder }

// typicalPackedSize is the size in bytes of a packed line with one owner and a telephone number.
const typicalPackedSize = 64

// homeTexts returns pointers to the text fields of a line that newVoter needs.
func homeTexts(l *Line) [7]*string {
	return [...]*string{&l.Code, &l.Building, &l.Stair, &l.Room, &l.Voter, &l.Guardian, &l.Contact}
}

// ownerTexts returns pointers to the text fields of an owner that newVoter needs.
func ownerTexts(o *Owner) [2]*string { return [...]*string{&o.Name, &o.Person} }

// add appends only those fields of l that newVoter needs: homeTexts, Developer and the ownerTexts of each owner.
func (p *packedLines) add(l Line) {
	for _, text := range homeTexts(&l) {
		p.writeText(*text)
	}
	if l.Developer {
		p.writeNumber(1)
	} else {
		p.writeNumber(0)
	}
	p.writeNumber(len(l.Owners))
	for _, o := range l.Owners {
		for _, text := range ownerTexts(&o) {
			p.writeText(*text)
		}
	}
}

func (p *packedLines) writeNumber(n int) {
	p.all.Write(binary.AppendUvarint(make([]byte, 0, binary.MaxVarintLen64), uint64(n)))
}

func (p *packedLines) writeText(s string) {
	p.writeNumber(len(s))
	p.all.WriteString(s)
}

// lines yields the lines in the order in which they were added.
func (p *packedLines) lines() iter.Seq[Line] {
	return func(yield func(Line) bool) {
		rest := p.all.String()
		number := func() int {
			n, size := binary.Uvarint([]byte(rest[:min(len(rest), binary.MaxVarintLen64)]))
			rest = rest[size:]
			return int(n)
		}

		text := func() (s string) {
			n := number()
			s, rest = rest[:n], rest[n:]
			return s
		}
		for rest != "" {
			var l Line
			for _, field := range homeTexts(&l) {
				*field = text()
			}
			l.Developer = number() == 1
			l.Owners = make([]Owner, number())
			for i := range l.Owners {
				for _, field := range ownerTexts(&l.Owners[i]) {
					*field = text()
				}
			}
			if !yield(l) {
				return
			}
		}
	}
}
