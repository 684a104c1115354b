package xls

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"slices"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
)

// fields encodes ints in two bytes, strings as UTF-16, and anything else by its size.
func fields(values ...any) (data []byte) {
	for _, v := range values {
		switch typed := v.(type) {
		case int:
			v = uint16(typed)
		case string:
			v = utf16.Encode([]rune(typed))
		}
		data, _ = binary.Append(data, binary.LittleEndian, v) // the tests pass only values of a fixed size
	}
	return data
}

func rec(kind int, values ...any) []byte {
	body := fields(values...)
	return append(fields(kind, len(body)), body...)
}

const (
	narrow = byte(0)
	wide   = byte(hasWideCharacters)
)

func bof(kind int) []byte { return rec(recordBOF, 0x0600, kind, make([]byte, 12)) }

// workbook returns the stream of a workbook with one sheet.
func workbook(globals []byte, sheet ...[]byte) []byte {
	head := func(offset int) []byte {
		return slices.Concat(bof(0x05), globals, rec(recordBoundSheet, uint32(offset), 0, byte(1), wide, "表"),
			rec(recordEOF))
	}
	return slices.Concat(head(len(head(0))), bof(0x10), slices.Concat(sheet...), rec(recordEOF))
}

// readAll returns a line for each cell of a file. A struck run stands between tildes.
func readAll(content []byte) (lines []string, err error) {
	b, err := Open(content)
	if err != nil {
		return nil, err
	}

	for _, s := range b.Sheets {
		if _, err := s.ReadLayout(); err != nil {
			return nil, err
		}
		err := b.ReadCells(s, func(c Cell) error {
			value := fmt.Sprint(c.Number)
			if c.Text != nil {
				value = c.Text.First
				for _, run := range c.Text.Runs {
					value += map[bool]string{true: "~" + run.Text + "~", false: run.Text}[run.Font.Struck]
				}
			}
			lines = append(lines, fmt.Sprintf("%d,%d %s", c.Row, c.Column, value))
			return nil
		})
		if err != nil {
			return nil, err
		}
	}

	return lines, nil
}

func sharedCells(count int) (records []byte) {
	for n := range count {
		records = append(records, rec(recordLabelSst, n, 0, 0, uint32(n))...)
	}
	return records
}

// continuedTexts has a break within characters, before them, before the runs, within phonetics and between two texts.
func continuedTexts() []byte {
	plain, struck := rec(recordFont, 200, 0, 0x7FFF), rec(recordFont, 200, 0x08, 0x7FFF)
	return workbook(slices.Concat(plain, plain, plain, plain, struck,
		rec(recordSST, uint32(9), uint32(9), 5, narrow, []byte("ab")),
		rec(recordContinue, wide, "𠮷王", 2, wide),
		rec(recordContinue, narrow, []byte("\xe9d"), 4, wide|hasRuns|hasPhonetics, 2, uint32(3), "陈一林二"),
		rec(recordContinue, 1, 5, 2, 0, byte(9)),
		rec(recordContinue, byte(9), byte(9)),
		rec(recordContinue, 0, narrow, 1, wide, "完"),
	), sharedCells(5))
}

func TestSharedTextsGoOnInContinueRecords(t *testing.T) {
	t.Parallel()
	lines, err := readAll(continuedTexts())
	require.NoError(t, err)
	require.Equal(t, []string{"0,0 ab𠮷王", "1,0 éd", "2,0 陈~一~林二", "3,0 ", "4,0 完"}, lines)
}

func everyValue() []byte {
	result := func(kind, value byte) []byte { return []byte{kind, 0, value, 0, 0, 0, 0xFF, 0xFF} }
	return workbook(
		nil,
		rec(recordNumber, 0, 0, 0, 89.125),
		rec(recordMulRk, 0, 1, 0, int32(-7<<2|2), 0, uint32(8912<<2|3), 0, uint32(math.Float64bits(1.5)>>32), 3),
		rec(recordNumber, 0, 4, 0, math.NaN()),
		rec(recordBoolErr, 1, 0, 0, byte(1), byte(0)),
		rec(recordBoolErr, 1, 1, 0, byte(0x17), byte(1)),
		rec(recordLabel, 1, 2, 0, 1, wide, "甲"),
		rec(recordRString, 1, 3, 0, 2, wide, "乙丙", 1, 1, 0),
		bof(0x20),
		rec(recordNumber, 9, 9, 0, 1.0),
		rec(recordEOF), // a chart has cells of its own
		rec(recordFormula, 2, 0, 0, 2.5),
		rec(recordFormula, 2, 1, 0, result(2, 0x2A)),
		rec(recordFormula, 2, 2, 0, result(3, 0)),
		rec(recordFormula, 2, 3, 0, result(0, 0)),
		rec(0x04BC),
		rec(recordString, 2, wide, "丁"),
		rec(recordContinue, wide, "戊"),
	)
}

func TestEveryKindOfValue(t *testing.T) {
	t.Parallel()
	lines, err := readAll(everyValue())
	require.NoError(t, err)
	require.Equal(t, []string{
		"0,0 89.125", "0,1 -7", "0,2 89.12", "0,3 1.5", "0,4 #NUM!", "1,0 1", "1,1 #REF!", "1,2 甲", "1,3 乙丙", "2,0 2.5",
		"2,1 #N/A", "2,2 ", "2,3 丁戊",
	}, lines)
}

func TestColoursComeFromThePaletteOrAnExtension(t *testing.T) {
	t.Parallel()
	filled := func(pattern, index int) []byte { return rec(recordXF, 0, 0, make([]byte, 13), byte(pattern<<2), index) }
	b, err := Open(workbook(slices.Concat(filled(0, 13), filled(1, 13), filled(1, 8), filled(1, 13), filled(1, 64),
		rec(recordXFExt, make([]byte, 14), 3, 0, 1, 4, 20, 2, 0, []byte{0xFF, 0xC0, 0, 0xFF}, make([]byte, 8)),
		rec(recordPalette, 1, []byte{1, 2, 3, 0}))))
	require.NoError(t, err)
	var fills []Colour
	for _, f := range b.Formats {
		fills = append(fills, f.Fill)
	}
	require.Equal(t, []Colour{{}, {Indexed, 13}, {RGB, 0x010203}, {RGB, 0xFFC000}, {}}, fills)
}

func savedFile(t testing.TB) []byte {
	content, err := os.ReadFile("../testdata/features.xls")
	require.NoError(t, err)
	return content
}

func TestAFileThatCannotBeReadSaysWhy(t *testing.T) {
	t.Parallel()
	renamed := func(name string) []byte {
		entry := func(name string) []byte { return fields(name, make([]byte, 64-2*len(name)), 2*len(name)+2) }
		return bytes.Replace(savedFile(t), entry("Workbook"), entry(name), 1)
	}

	textResult := rec(recordFormula, 0, 0, 0, []byte{0, 0, 0, 0, 0, 0, 0xFF, 0xFF})
	for what, c := range map[string]struct {
		content []byte
		want    error
	}{
		"a password":           {workbook(rec(recordFilePass, 1)), ErrEncrypted},
		"an encrypted .xlsx":   {renamed("EncryptedPackage"), ErrEncrypted},
		"a Word document":      {renamed("WordDocument"), ErrNoWorkbook},
		"Excel 95":             {rec(recordBOF, 0x0500, 0x05, 0, 0), ErrOlder},
		"Excel 2":              {rec(0x0009, 2, 0x10), ErrOlder},
		"a missing text":       {workbook(nil, sharedCells(1)), ErrDamaged},
		"a text that ends":     {workbook(rec(recordSST, uint32(1), uint32(1), 3, wide, "甲")), ErrDamaged},
		"a missing result":     {workbook(nil, textResult), ErrDamaged},
		"two missing results":  {workbook(nil, textResult, textResult, rec(recordString, 0)), ErrDamaged},
		"a short number":       {workbook(nil, rec(recordNumber, 0, 0, 0, 1)), ErrDamaged},
		"a sheet past the end": {workbook(rec(recordBoundSheet, uint32(9999), 0, 0)), ErrDamaged},
		"too many sheets": {
			workbook(bytes.Repeat(rec(recordBoundSheet, uint32(1), 0, 0), maxSheets)),
			ErrTooLarge,
		},
	} {
		require.True(t, Detect(c.content), what)
		_, err := readAll(c.content)
		require.ErrorIs(t, err, c.want, what)
	}
}

func TestAFileThatBreaksOffIsNeverAShorterTable(t *testing.T) {
	t.Parallel()
	for step, content := range map[int][]byte{1: everyValue(), 509: savedFile(t)} {
		whole, err := readAll(content)
		require.NoError(t, err)
		for end := 0; end < len(content); end += step {
			if lines, err := readAll(content[:end]); err == nil {
				require.Equal(t, whole, lines, end)
			}
		}
	}
}

// FuzzOpen changes the container and, in the files without one, the records: any input is read or refused with an
// error of the package.
func FuzzOpen(f *testing.F) {
	f.Add(savedFile(f))
	f.Add(continuedTexts())
	f.Add(everyValue())
	f.Fuzz(func(t *testing.T, content []byte) {
		_, err := readAll(content)
		require.Contains(t, []error{nil, ErrEncrypted, ErrOlder, ErrNoWorkbook, ErrDamaged, ErrTooLarge}, err)
	})
}
