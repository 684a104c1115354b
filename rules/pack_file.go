package rules

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// This file exports and imports, as JSON, the legal periods and limits that a district has set for itself.

// districtFormat identifies the file format of a district's rules.
const districtFormat = "gongzhi.rules/1"

// districtFile is a district's choices as a file. Versions are those of the packs that its settings were made for.
type districtFile struct {
	Format   string            `json:"format"`
	Versions map[string]string `json:"versions"`
	District
}

// File returns the district's choices as an indented JSON file that Import reads.
func (d District) File() ([]byte, error) {
	file := districtFile{Format: districtFormat, Versions: map[string]string{}, District: d}
	for _, id := range DistrictPacks() {
		p, err := Load(id)
		if err != nil {
			return nil, err
		}
		file.Versions[id] = p.Version
	}
	raw, err := json.MarshalIndent(file, "", "  ")
	return append(raw, '\n'), err
}

// Import returns d as changed by the JSON file raw. A file written by District.File replaces d. A pack file changes
// only its own figures: a value that differs from the embedded pack's becomes a setting whose document is still to be
// entered; an equal value removes a setting that differs. Import refuses a file for another version of a pack; the
// result must still pass Check.
func (d District) Import(raw []byte) (District, error) {
	raw = bytes.TrimPrefix(raw, []byte("\ufeff"))
	var head struct{ Format, ID string }
	if err := json.Unmarshal(raw, &head); err != nil || (head.Format == "" && head.ID == "") {
		return d, newError(CodePackInvalid, "所选文件不是规则配置文件，请选择从本页导出的 .json 文件")
	}
	if head.Format == "" {
		return d.importPack(raw)
	}
	if head.Format != districtFormat {
		return d, newError(CodePackVersion, "文件格式为 %.40q，本系统仅支持 %s：请使用同一版本的系统导出",
			head.Format, districtFormat)
	}

	var file districtFile
	if err := decodeStrict(raw, &file); err != nil {
		return d, newError(CodePackInvalid, "规则配置文件含有无法识别的内容，请重新导出：%v", err)
	}
	for _, s := range file.Settings {
		if _, err := loadVersion(s.Pack, file.Versions[s.Pack]); err != nil {
			return d, err
		}
	}

	return file.Normalized(), nil
}

// loadVersion loads an embedded pack, and returns an error if it has another version.
func loadVersion(id, version string) (Pack, error) {
	p, err := Load(id)
	if err == nil && p.Version != version {
		err = newError(CodePackVersion,
			"文件适用于“%s”的 %.20q 版，本系统为 %q 版。请使用同一版本的系统导出，或在页面上逐项修改",
			p.Name, version, p.Version)
	}
	return p, err
}

// importPack returns d with the values of a pack file: each value that differs from the embedded pack's
// becomes a setting.
func (d District) importPack(raw []byte) (District, error) {
	file, err := parsePack(raw)
	if err != nil {
		return d, err
	}

	embedded, err := loadVersion(file.ID, file.Version)
	if err != nil {
		return d, err
	}

	id := file.ID
	for _, other := range DistrictPacks() {
		if p, _ := Load(other); p.Base == file.ID { // an embedded pack always loads
			id = other
		}
	}

	next := d.Normalized()
	for _, key := range slices.Sorted(maps.Keys(file.Figures)) {
		own, err := embedded.Figure(key)
		if err != nil {
			return d, err
		}
		f := file.Figures[key]
		if f.Unit != own.Unit {
			return d, newError(CodePackInvalid, "“%s”的单位应为 %s，文件中为 %s，单位不得更改",
				own.Title, own.Unit, f.Unit)
		}
		next.Settings = slices.DeleteFunc(next.Settings, func(s Setting) bool {
			return s.Pack == id && s.Key == key && s.Value != f.Value
		})
		if f.Value != own.Value &&
			!slices.ContainsFunc(next.Settings, func(s Setting) bool { return s.Pack == id && s.Key == key }) {
			next.Settings = append(next.Settings, Setting{Pack: id, Key: key, Value: f.Value})
		}
	}

	return next.Normalized(), nil
}
