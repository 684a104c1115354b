package docx

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// MaxBytes limits the size of a file, and maxUnpacked that of the parts that are read from it.
const (
	MaxBytes    = 5 << 20
	maxUnpacked = 24 << 20
	maxSections = 50
)

const saveAsHint = "请在 Word 或 WPS 中「另存为」Word 文档（.docx）后重新上传。"

func templateError(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, "template."+code, format, args...)
}

var (
	errDamaged  = templateError("damaged", "文件已损坏，无法读取。"+saveAsHint)
	errComplex  = templateError("complex", "文件内容过多或嵌套过深，无法用作模板。请删除多余内容。")
	errUnpacked = templateError("unpacked", "文件解压后超过 %d MB。请删除多余内容或压缩图片。",
		maxUnpacked>>20)
	errMacro = templateError("macro", "文件含有宏。"+saveAsHint)
)

// Open parses a .docx file and drops whatever could run or fetch something. Every error has a message for the user.
func Open(content []byte) (*File, error) {
	r, err := newReader(content, maxUnpacked)
	if err != nil {
		return nil, err
	}
	return r.readFile()
}

func (r *reader) readFile() (*File, error) {
	top, err := r.readInternalRelationships("")
	if err != nil {
		return nil, err
	}

	name := top.entryNameByType("officeDocument")
	if !strings.HasPrefix(name, "word/") {
		return nil, templateError("format", "该文件不是 Word 文档，或采用了不支持的 Strict 格式。"+saveAsHint)
	}
	root, rels, err := r.readPart(name)
	if err != nil {
		return nil, err
	}
	if root.Child("w:body") == nil {
		return nil, errDamaged
	}

	f := &File{}
	for _, part := range f.sharedParts() {
		if name := rels.entryNameByType(part.kind); name != "" {
			if *part.root, _, err = r.readPart(name); err != nil {
				return nil, err
			}
		}
	}

	if f.Settings, err = r.readSettings(rels.entryNameByType("settings")); err != nil {
		return nil, err
	}
	f.Sections, err = r.splitSections(root.Child("w:body"), rels, f.Settings.On("w:evenAndOddHeaders"))
	return f, err
}

// readSettings returns those of a file's settings that affect the layout, or nil. The others can name a
// template or a data source.
func (r *reader) readSettings(name string) (*Node, error) {
	root, err := r.readXML(name)
	if err != nil || root == nil || root.Name != "w:settings" {
		return nil, err
	}
	if root.Child("w:documentProtection").Attr("w:enforcement") == "1" {
		r.note("“限制编辑”已移除。")
	}
	kept := Merge(root)
	return kept, (&sanitiser{reader: r}).cleanChildren(kept)
}

type sharedPart struct {
	kind string
	root **Node
}

// sharedParts returns pointers to the file's styles, numbering, font table and theme, each with its relationship type.
func (f *File) sharedParts() []sharedPart {
	return []sharedPart{
		{"styles", &f.Styles},
		{"numbering", &f.Numbering},
		{"fontTable", &f.Fonts},
		{"theme", &f.Theme},
	}
}

type reader struct {
	files      map[string]*zip.File
	images     map[string]*Image
	unpackLeft int64 // bytes that may still be unpacked
	xmlLeft    int   // bytes that may still be parsed
	// notes tell the user what has been removed or changed.
	notes []string
}

// note adds a sentence to r.notes, once.
func (r *reader) note(format string, args ...any) {
	const maxNotes = 30
	if text := fmt.Sprintf(format, args...); len(r.notes) < maxNotes && !slices.Contains(r.notes, text) {
		r.notes = append(r.notes, text)
	}
}

// newReader opens a .docx archive, of which it will parse maxXML bytes at most. It refuses an empty or oversized file,
// other formats, encryption and macros.
func newReader(content []byte, maxXML int) (*reader, error) {
	switch {
	case len(content) == 0:
		return nil, templateError("empty", "文件为空。")
	case len(content) > MaxBytes:
		return nil, templateError("size", "模板不得超过 %d MB。请压缩其中的图片。", MaxBytes>>20)
	case bytes.HasPrefix(content, []byte("%PDF")):
		return nil, templateError("format", "PDF 文件无法用作模板。请上传 Word 文档（.docx）。")
	case bytes.HasPrefix(content, []byte("\xD0\xCF\x11\xE0")):
		if bytes.Contains(content, []byte("E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k")) {
			return nil, templateError("encrypted", "文件设有打开密码，请取消密码后重新上传。")
		}
		return nil, templateError("format", "该文件为 .doc 或 .wps 格式，仅修改扩展名无效。"+saveAsHint)
	case !bytes.HasPrefix(content, []byte("PK")):
		return nil, templateError("format", "该文件不是 Word 文档。"+saveAsHint)
	}

	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, errDamaged
	}

	r := &reader{files: map[string]*zip.File{}, images: map[string]*Image{}, unpackLeft: maxUnpacked, xmlLeft: maxXML}
	for _, f := range z.File {
		// the second is of WPS
		if name := strings.ToLower(path.Base(f.Name)); name == "vbaproject.bin" || name == "jdedata.bin" {
			return nil, errMacro
		}
		r.files[f.Name] = f
	}

	types, err := r.readBytes("[Content_Types].xml")
	if bytes.Contains(types, []byte("macroEnabled.main")) {
		return nil, errMacro
	}
	return r, err
}

// readBytes returns the zip entry name, or nil if it is missing. It deducts the size from r.unpackLeft, and fails
// beyond that limit.
func (r *reader) readBytes(name string) ([]byte, error) {
	f := r.files[name]
	if f == nil {
		return nil, nil
	}
	if f.UncompressedSize64 > uint64(r.unpackLeft) { // the zip reader gives no more than is declared
		return nil, errUnpacked
	}

	r.unpackLeft -= int64(f.UncompressedSize64)
	in, err := f.Open()
	if err != nil {
		return nil, errDamaged
	}
	defer in.Close()

	content, err := io.ReadAll(in)
	if err != nil {
		return nil, errDamaged
	}
	return content, nil
}

// readXML parses the zip entry name, or returns nil if it is missing. It deducts the size from r.xmlLeft, and fails
// beyond that limit.
func (r *reader) readXML(name string) (*Node, error) {
	content, err := r.readBytes(name)
	if err != nil {
		return nil, err
	}
	r.xmlLeft -= len(content)
	if r.xmlLeft < 0 {
		return nil, errExpands
	}
	return parseXML(content)
}

// readPart returns the sanitised XML of the zip entry name and its relationships. The node is nil if the
// entry is missing.
func (r *reader) readPart(name string) (*Node, targets, error) {
	root, err := r.readXML(name)
	if err != nil || root == nil {
		return nil, nil, err
	}
	rels, err := r.readInternalRelationships(name)
	if err != nil {
		return nil, nil, err
	}
	root.Attrs = nil
	return root, rels, (&sanitiser{reader: r, rels: rels}).cleanChildren(root)
}

// targets are the relationships of a part to other parts of the file. Those that lead outside are left out.
type targets []target

type target struct{ id, kind, name string }

func (r *reader) readInternalRelationships(part string) (all targets, err error) {
	dir, base := path.Split(part)
	root, err := r.readXML(dir + "_rels/" + base + ".rels")
	for rel := range root.Children {
		name, absolute := strings.CutPrefix(rel.Attr("Target"), "/")
		if !absolute {
			name = path.Join(dir, name)
		}
		if kind, ok := strings.CutPrefix(rel.Attr("Type"), relations+"/"); ok && rel.Attr("TargetMode") != "External" {
			all = append(all, target{id: rel.Attr("Id"), kind: kind, name: name})
		}
	}
	return all, err
}

func (all targets) findEntryName(match func(target) bool) string {
	return slicex.First(all, match).name
}

func (all targets) entryNameByType(kind string) string {
	return all.findEntryName(func(t target) bool { return t.kind == kind })
}

func (all targets) entryNameByID(id string) string {
	return all.findEntryName(func(t target) bool { return t.id == id })
}

// splitSections splits a body at its section breaks. A section without a header or footer of its own has that of the
// one before. even says whether even pages have their own.
func (r *reader) splitSections(body *Node, rels targets, even bool) (all []Section, err error) {
	if body.Child("w:sectPr") == nil {
		body.Add(New("w:sectPr"))
	}

	blocks, inherited := New("w:body"), map[[2]string]string{}
	for _, n := range body.Kids {
		props := n
		if n.Name != "w:sectPr" {
			if props = n.Child("w:pPr", "w:sectPr"); props == nil || len(n.Kids) > 1 {
				blocks.Add(n)
			}
		}

		if props == nil {
			continue
		}
		if len(all) == maxSections {
			return nil, errComplex
		}

		s := Section{Props: New("w:sectPr"), Body: blocks}
		for _, p := range props.Kids {
			if isHeaderOrFooterReference(p) {
				inherited[[2]string{p.Name, p.Attr("w:type")}] = rels.entryNameByID(p.Attr("r:id"))
			} else {
				s.Props.Add(p)
			}
		}

		if s.Margins, err = r.readMargins(inherited, s.Props.On("w:titlePg"), even); err != nil {
			return nil, err
		}
		all, blocks = append(all, s), New("w:body")
	}

	for _, s := range all {
		for n := range s.Body.All {
			n.Kids = slices.DeleteFunc(n.Kids, func(k *Node) bool {
				return k.Name == "w:sectPr" || isHeaderOrFooterReference(k)
			})
		}
	}

	return all, nil
}

func isHeaderOrFooterReference(n *Node) bool {
	return n.Name == "w:headerReference" || n.Name == "w:footerReference"
}

// readMargins reads a section's headers and footers: with first that of its first page, and with even that of even
// pages. parts maps {reference, type} to a zip entry.
func (r *reader) readMargins(parts map[[2]string]string, first, even bool) (all []Margin, err error) {
	for _, place := range marginPlaces {
		for _, pages := range []Pages{OtherPages, FirstPage, EvenPages} {
			if (pages == FirstPage && !first) || (pages == EvenPages && !even) {
				continue
			}
			root, _, err := r.readPart(parts[[2]string{"w:" + place.kind + "Reference", string(pages)}])
			switch {
			case err != nil:
				return nil, err
			case root != nil && root.Name == place.root:
				all = append(all, Margin{pages, root})
			case pages == EvenPages: // Word leaves it empty, and does not repeat that of the odd pages
				all = append(all, Margin{pages, New(place.root).Add(Hairline())})
			}
		}
	}
	return all, nil
}

// marginPlaces are the header and the footer, each with the name of its root element and the type of its relationship.
var marginPlaces = []struct{ root, kind string }{{"w:hdr", "header"}, {"w:ftr", "footer"}}
