package xls

import "math"

// Kind is the type of a cell's value.
type Kind int

// The kinds of values.
const (
	String Kind = iota
	Number
	Boolean // Cell.Number is 0 or 1
	Error   // Cell.Text is the error as Excel shows it: #REF!
)

// Cell is one cell of a sheet. Its row and column count from 0.
type Cell struct {
	Row, Column int
	Format      int // index in Book.Formats; a faulty file may name one that does not exist
	Kind        Kind
	Number      float64
	Text        *Text // the cells of one shared text have the same pointer
	Formula     bool  // the value is the saved result of a formula
}

// errorTexts are the error values by their codes ([MS-XLS] 2.5.10, Bes).
var errorTexts = map[int]string{
	0x00: "#NULL!",
	0x07: "#DIV/0!",
	0x0F: "#VALUE!",
	0x17: "#REF!",
	0x1D: "#NAME?",
	0x24: "#NUM!",
	0x2A: "#N/A",
}

// ReadCells calls visit for each cell that has a value, in the order of the file. It stops at the first error of
// visit and returns it.
func (b *Book) ReadCells(s Sheet, visit func(Cell) error) error {
	var cells []Cell
	var awaitsText *Cell // a formula whose result follows in a String record
	for r, err := range substream(s.records) {
		if err != nil {
			return err
		}

		cells = cells[:0]
		switch r.kind {
		case recordString:
			if awaitsText != nil {
				awaitsText.Text = &Text{First: r.readString(r.readUint16())}
				cells, awaitsText = append(cells, *awaitsText), nil
			}
		case recordMulRk:
			cells = readAdjacentCells(r, cells)
		case recordNumber, recordRK, recordLabelSst, recordLabel, recordRString, recordBoolErr, recordFormula:
			c := b.readCell(r)
			if c.Kind != String || c.Text != nil {
				cells = append(cells, c)
				break
			}
			if !c.Formula || awaitsText != nil {
				return ErrDamaged
			}
			awaitsText = new(c)
		}

		if r.isShort {
			return ErrDamaged
		}
		for _, c := range cells {
			if err := visit(c); err != nil {
				return err
			}
		}
	}

	if awaitsText != nil {
		return ErrDamaged
	}
	return nil
}

// readCell reads a record of one cell. A String has no Text if it names a shared text that does not exist, or is the
// result of a formula.
func (b *Book) readCell(r *record) Cell {
	c := Cell{Row: r.readUint16(), Column: r.readUint16(), Format: r.readUint16()}
	switch r.kind {
	case recordNumber:
		c.setNumber(math.Float64frombits(r.readUint64()))
	case recordRK:
		c.setNumber(decodeRK(r.readUint32()))
	case recordLabelSst:
		c.Kind = String
		if n := r.readUint32(); n < uint32(len(b.shared)) {
			c.Text = &b.shared[n]
		}
	case recordLabel:
		c.Kind, c.Text = String, &Text{First: r.readString(r.readUint16())}
	case recordRString:
		units := r.readCharacters(r.readUint16(), r.readByte())
		c.Kind, c.Text = String, new(b.readRuns(r, units, r.readUint16()))
	case recordBoolErr:
		c.setBooleanOrError(r.readByte(), r.readByte() != 0)
	case recordFormula:
		c.setResult(r.readUint64())
	}
	return c
}

// readAdjacentCells appends the cells of a MulRk record ([MS-XLS] 2.4.175), which ends with the last column.
func readAdjacentCells(r *record, cells []Cell) []Cell {
	row, column := r.readUint16(), r.readUint16()
	for ; len(r.part) > 2; column++ {
		c := Cell{Row: row, Column: column, Format: r.readUint16()}
		c.setNumber(decodeRK(r.readUint32()))
		cells = append(cells, c)
	}
	r.skip(2)
	return cells
}

// decodeRK returns a number that is stored in 30 bits ([MS-XLS] 2.5.217).
func decodeRK(rk uint32) float64 {
	const inHundredths, isInteger = 1, 2
	number := math.Float64frombits(uint64(rk&^3) << 32)
	if rk&isInteger != 0 {
		number = float64(int32(rk) >> 2)
	}
	if rk&inHundredths != 0 {
		number /= 100
	}
	return number
}

func (c *Cell) setNumber(number float64) {
	if math.IsNaN(number) || math.IsInf(number, 0) {
		c.Kind, c.Text = Error, &Text{First: "#NUM!"}
		return
	}
	c.Kind, c.Number = Number, number
}

func (c *Cell) setBooleanOrError(value int, isError bool) {
	if !isError {
		c.Kind, c.Number = Boolean, float64(min(value, 1))
		return
	}
	c.Kind, c.Text = Error, &Text{First: "#N/A"}
	if text, known := errorTexts[value]; known {
		c.Text.First = text
	}
}

// setResult sets the saved result of a formula ([MS-XLS] 2.5.133, FormulaValue).
func (c *Cell) setResult(value uint64) {
	const text, boolean, fault = 0, 1, 2
	c.Formula = true
	switch kind := value & 0xFF; {
	case value>>48 != 0xFFFF:
		c.setNumber(math.Float64frombits(value))
	case kind == text:
		c.Kind = String
	case kind == boolean, kind == fault:
		c.setBooleanOrError(int(value>>16&0xFF), kind == fault)
	default:
		c.Kind, c.Text = String, &Text{}
	}
}
