package xls

// Format is how a cell is shown.
type Format struct {
	NumberFormat int    // its number; the built-in ones are the same as in .xlsx
	Code         string // the number format if the workbook spells it out: yyyy-mm
	Font         Font
	Fill         Colour

	font       int
	textColour Colour // overrides the font's
}

// Font is what a font says beyond the text.
type Font struct {
	Struck bool
	Colour Colour
}

// Colour is an RGB value, or an entry of the default palette, which .xlsx has too. The zero Colour is none or
// the automatic one.
type Colour struct {
	Kind  ColourKind
	Value uint32
}

// ColourKind says what Colour.Value is.
type ColourKind int

// The kinds of colours.
const (
	NoColour ColourKind = iota
	RGB                 // 0xRRGGBB
	Indexed             // 0 to 63
)

// The colours that a workbook can redefine ([MS-XLS] 2.5.161, Icv). Higher numbers are colours of the system.
const (
	firstInPalette = 8
	lastInPalette  = 63
)

func indexedColour(index int) Colour {
	if index > lastInPalette {
		return Colour{}
	}
	return Colour{Indexed, uint32(index)}
}

// readRGB reads red, green, blue and an unused byte.
func (r *record) readRGB() Colour {
	red := r.readByte()
	green := r.readByte()
	blue := r.readByte()
	_ = r.readByte()
	return Colour{RGB, uint32(red<<16 | green<<8 | blue)}
}

// readFont reads a Font record ([MS-XLS] 2.4.122).
func readFont(r *record) Font {
	const strikeOut = 0x08
	r.skip(2)
	return Font{Struck: r.readUint16()&strikeOut != 0, Colour: indexedColour(r.readUint16())}
}

// font returns the font of a number. The number 4 is never used ([MS-XLS] 2.5.129).
func (b *Book) font(n int) Font {
	if n > 4 {
		n--
	}
	if n >= len(b.fonts) {
		return Font{}
	}
	font := b.fonts[n]
	font.Colour = b.applyPalette(font.Colour)
	return font
}

// readFormat reads an XF record ([MS-XLS] 2.4.353).
func readFormat(r *record) Format {
	f := Format{font: r.readUint16(), NumberFormat: r.readUint16()}
	r.skip(13)
	pattern, foreground := r.readByte()>>2, r.readUint16()&0x7F
	if pattern != 0 {
		f.Fill = indexedColour(foreground)
	}
	return f
}

// readExactColours reads an XFExt record ([MS-XLS] 2.4.355), in which Excel 2007 and later keep the colours that the
// palette lacks. For a colour of the theme, the nearest one of the palette stays.
func (b *Book) readExactColours(r *record) {
	const fillProperty, textProperty, asRGB = 0x04, 0x0D, 2
	r.skip(14)
	n := r.readUint16()
	r.skip(2)

	for count := r.readUint16(); count > 0 && n < len(b.Formats) && !r.isShort; count-- {
		property, size := r.readUint16(), r.readUint16()
		value := *r
		r.skip(uint32(max(size-4, 0)))
		kind := value.readUint16()
		tint := value.readUint16()
		colour := value.readRGB()
		switch {
		case kind != asRGB || tint != 0:
		case property == fillProperty && b.Formats[n].Fill != Colour{}:
			b.Formats[n].Fill = colour
		case property == textProperty:
			b.Formats[n].textColour = colour
		}
	}

	r.isShort = false // the record only refines a format, so a faulty one does not cost the workbook
}

// readPalette reads a Palette record ([MS-XLS] 2.4.188).
func (b *Book) readPalette(r *record) {
	b.palette = make([]Colour, min(r.readUint16(), lastInPalette+1-firstInPalette))
	for i := range b.palette {
		b.palette[i] = r.readRGB()
	}
}

// applyPalette returns the workbook's own colour for an indexed one, if it has one.
func (b *Book) applyPalette(c Colour) Colour {
	if at := int(c.Value) - firstInPalette; c.Kind == Indexed && at >= 0 && at < len(b.palette) {
		return b.palette[at]
	}
	return c
}

// completeFormats resolves the numbers by which the formats name their fonts, colours and number formats.
func (b *Book) completeFormats(numberFormats map[int]string) {
	for i := range b.Formats {
		f := &b.Formats[i]
		f.Code = numberFormats[f.NumberFormat]
		f.Font = b.font(f.font)
		f.Fill = b.applyPalette(f.Fill)
		if f.textColour.Kind == RGB {
			f.Font.Colour = f.textColour
		}
	}
}
