package flow

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"gongzhi/procedure"
)

// MaxBytes is the size limit of a definition, as a file and as the text in every case's workflow input.
const MaxBytes = 96 << 10

func unreadable(format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, "definition.unreadable", format, args...)
}

// Read parses a definition file, YAML or JSON. It refuses unknown keys; Check validates everything else.
func Read(file []byte) (*Definition, error) {
	if len(file) > MaxBytes {
		return nil, unreadable("事项定义最多 %d KB。", MaxBytes>>10)
	}
	var tree any
	from := yaml.NewDecoder(bytes.NewReader(file))
	if err := from.Decode(&tree); err != nil {
		return nil, unreadable("这不是事项定义的文件，或者不是 UTF-8 编码%s。", rowOf(err))
	}
	if from.Decode(new(any)) != io.EOF {
		return nil, unreadable("一个文件只能有一个事项定义。")
	}
	text, err := json.Marshal(tree)
	if err != nil || len(text) > MaxBytes || !bytes.HasPrefix(text, []byte("{")) {
		return nil, unreadable("这不是事项定义的文件。")
	}
	var d Definition
	strict := json.NewDecoder(bytes.NewReader(text))
	strict.DisallowUnknownFields()
	var kind *json.UnmarshalTypeError
	switch err := strict.Decode(&d); {
	case d.Format > Format:
		return nil, unreadable("文件是更新的程序写的（格式 %d），请先升级。", d.Format)
	case errors.As(err, &kind):
		return nil, unreadable("%s 的内容类型不对；是文字的，请加上引号。", kind.Field)
	case err != nil:
		return nil, unreadable("有不认识的栏目：%.60s。", strings.TrimPrefix(err.Error(), "json: unknown field "))
	case !Readable(d.Format):
		return nil, unreadable("文件开头应有 format: 1 或者 format: %d。", Format)
	}
	d.NameLines()
	return &d, nil
}

// rowOf is the line that an error of YAML names.
func rowOf(err error) string {
	var n int
	if _, after, ok := strings.Cut(err.Error(), "line "); ok {
		if _, err := fmt.Sscan(strings.Replace(after, ":", " ", 1), &n); err == nil {
			return fmt.Sprintf("（第 %d 行）", n)
		}
	}
	return ""
}

// NameLines gives a name to every line that has none, so that findings and differences can refer to it.
func (d *Definition) NameLines() {
	lines, n := d.Lines(), 0
	for _, l := range lines {
		for l.Name == "" {
			n++
			if name := fmt.Sprint("line", n); !slices.ContainsFunc(lines, func(o *Line) bool { return o.Name == name }) {
				l.Name = name
			}
		}
	}
}

// Text returns the definition's JSON as it is stored and pinned in a case.
func (d *Definition) Text() []byte {
	stored := *d
	if Readable(d.Format) {
		stored.Format = d.NeededFormat()
	}
	text, err := json.Marshal(stored)
	if err != nil {
		panic(err) // it has nothing but texts, numbers and lists
	}
	return text
}

// Digest returns the SHA-256 of a definition's text, in hex.
func Digest(text []byte) string {
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// File returns the definition as YAML for people to read and edit.
func (d *Definition) File() ([]byte, error) {
	tree, err := yamlOf(json.NewDecoder(bytes.NewReader(d.Text())))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	to := yaml.NewEncoder(&out)
	to.SetIndent(2)
	err = errors.Join(to.Encode(tree), to.Close())
	return out.Bytes(), err
}

// yamlOf reads JSON in the order of its members. What has nothing within it stands on one line.
func yamlOf(from *json.Decoder) (*yaml.Node, error) {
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
		if n.Tag = "!!str"; strings.ContainsAny(token, "\n\t") || token == "<<" {
			n.Style = yaml.DoubleQuotedStyle
		}
	case json.Delim:
		if n = (&yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}); token == '{' {
			n.Kind = yaml.MappingNode
		}
		for from.More() {
			inner, err := yamlOf(from)
			if err != nil {
				return nil, err
			}
			if n.Content = append(n.Content, inner); inner.Kind != yaml.ScalarNode {
				n.Style = 0
			}
		}
		_, err = from.Token()
	}
	return n, err
}
