package flow

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"gongzhi/internal/procedure"
)

// MaxBytes is the size limit of a definition, as a file and as the text in every case's workflow input.
const MaxBytes = 96 << 10

func unreadableError(format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, "definition.unreadable", format, args...)
}

var errTooLarge = unreadableError("事项定义最多 %d KB。", MaxBytes>>10)

// Read parses a definition from a UTF-8 file in YAML or JSON, and names its unnamed lines. It refuses, with
// line number and cause, a file that is ambiguous, exceeds MaxBytes or could not be saved by the editor. Check
// validates everything else.
func Read(file []byte) (*Definition, error) {
	if len(file)-bytes.Count(file, []byte("\r\n")) > MaxBytes {
		return nil, errTooLarge
	}

	lines, err := sourceLines(file)
	if err != nil {
		return nil, err
	}

	roots, err := parseYAMLDocuments(lines)
	r := &fileReader{lines: lines}
	switch {
	case err != nil:
		return nil, syntaxError(lines, err)
	case len(roots) == 0:
		return nil, unreadableError("文件为空，请选择事项定义文件。")
	case len(roots) > 1:
		return nil, lineError(roots[1].Line, "每个文件仅可包含一个事项定义")
	case roots[0].Kind != yaml.MappingNode:
		return nil, r.errorAt(roots[0], "该文件不是事项定义文件，开头应有 format: %d", Format)
	}

	top, err := r.readMembers(roots[0], 0)
	if err != nil {
		return nil, err
	}
	if format, _ := strconv.Atoi(foldText(memberText(top, "format"))); format > Format {
		return nil, unreadableError("该文件由更高版本的系统生成（格式 %d），请先升级。", format)
	}

	r.collectNames(roots[0])
	r.size = 0
	tree, err := r.readValue(roots[0], reflect.TypeFor[Definition](), valueSlot{key: "文件"})
	if err != nil {
		return nil, err
	}

	text, err := json.Marshal(tree)
	var d Definition
	if err != nil || json.Unmarshal(text, &d) != nil {
		return nil, unreadableError("该文件不是事项定义文件。")
	}
	if !IsReadableFormat(d.Format) {
		return nil, unreadableError("文件开头应有 format: %d。", Format)
	}
	if err := d.findUndeclared(); err != nil {
		return nil, err
	}

	if d.Format >= format9 && d.guessesPayments() {
		return nil, unreadableError("付款环节缺少 payment。请写明付款金额（amount）、收款人（payees）和账号（accounts）的字段。")
	}
	if l := findLine(d.Order, (*Line).hasUndeclaredLetter); l != nil && d.Format >= format11 {
		return nil, unreadableError("文书「%.30s」缺少 means。请写明其含义：consent（批准）、refusal（不予批准）或 done（不作决定）。",
			l.Issue.Title)
	}

	d.NameLines()
	if len(d.Text()) > MaxBytes {
		return nil, errTooLarge
	}
	return &d, nil
}

// NameLines gives a name to every line that has none, so that findings and differences can refer to it.
func (d *Definition) NameLines() {
	lines, n := d.Lines(), 0
	for _, l := range lines {
		for l.Name == "" {
			n++
			name := fmt.Sprint("line", n)
			if !slices.ContainsFunc(lines, func(o *Line) bool { return o.Name == name }) {
				l.Name = name
			}
		}
	}
}

// Text returns the definition's JSON as it is stored and pinned in a case. See storedFormat for its format.
func (d *Definition) Text() []byte {
	stored := *d
	if IsReadableFormat(d.Format) {
		stored.Format = d.storedFormat()
	}
	return mustMarshal(stored)
}

// Digest returns the SHA-256 of a definition's text, in hex.
func Digest(text []byte) string {
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// File returns the definition as YAML for people to read and edit.
func (d *Definition) File() ([]byte, error) {
	tree, err := jsonToYAML(json.NewDecoder(bytes.NewReader(d.Text())))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	to := yaml.NewEncoder(&out)
	to.SetIndent(2)
	err = errors.Join(to.Encode(tree), to.Close())
	return out.Bytes(), err
}

// jsonToYAML converts JSON to YAML in the order of its members. A list or object of scalars stands on one line.
func jsonToYAML(from *json.Decoder) (*yaml.Node, error) {
	from.UseNumber()
	token, err := from.Token()
	if err != nil {
		return nil, err
	}

	n := &yaml.Node{Kind: yaml.ScalarNode, Value: fmt.Sprint(token)}
	switch token := token.(type) {
	case nil:
		n.Value = "null"
	case string:
		n.Tag = "!!str"
		if strings.ContainsAny(token, "\n\t") || token == "<<" {
			n.Style = yaml.DoubleQuotedStyle
		}
	case json.Delim:
		n = &yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}
		if token == '{' {
			n.Kind = yaml.MappingNode
		}
		for from.More() {
			inner, err := jsonToYAML(from)
			if err != nil {
				return nil, err
			}
			n.Content = append(n.Content, inner)
			if inner.Kind != yaml.ScalarNode {
				n.Style = 0
			}
		}
		_, err = from.Token()
	}

	return n, err
}
