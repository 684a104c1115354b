package xls

// Layout is what a sheet has besides its cells. Rows and columns count from 0. Hidden columns are not marked: their
// cells are read as any others.
type Layout struct {
	HiddenRows map[int]bool
	Merged     []Range
	Comments   []Comment
}

// Range is a rectangle of cells, with its last row and column.
type Range struct{ Top, Bottom, Left, Right int }

// Comment is a note on a cell.
type Comment struct {
	Row, Column int
	Text        string
}

// ReadLayout reads the layout of a sheet.
func (s Sheet) ReadLayout() (Layout, error) {
	l := Layout{HiddenRows: map[int]bool{}}
	texts, object := map[int]string{}, 0 // the texts of drawing objects, and the last object, by id
	for r, err := range substream(s.records) {
		if err != nil {
			return Layout{}, err
		}
		switch r.kind {
		case recordRow: // [MS-XLS] 2.4.221
			const zeroHeight = 0x20
			row := r.readUint16()
			r.skip(10)
			if r.readByte()&zeroHeight != 0 {
				l.HiddenRows[row] = true
			}
		case recordMergeCells: // 2.4.168
			for count := r.readUint16(); count > 0 && !r.isShort; count-- {
				l.Merged = append(l.Merged, Range{
					Top:    r.readUint16(),
					Bottom: r.readUint16(),
					Left:   r.readUint16(),
					Right:  r.readUint16(),
				})
			}
		case recordObj: // 2.4.181
			r.skip(6)
			object = r.readUint16()
		case recordTxO: // 2.4.329; the characters are in the Continue records
			r.skip(10)
			count := r.readUint16()
			r.part = nil
			texts[object] = r.readString(count)
		case recordNote: // 2.4.179
			row := r.readUint16()
			column := r.readUint16()
			_ = r.readUint16()
			id := r.readUint16()
			if text := texts[id]; text != "" {
				l.Comments = append(l.Comments, Comment{Row: row, Column: column, Text: text})
				delete(texts, id)
			}
		}
	}

	return l, nil
}
