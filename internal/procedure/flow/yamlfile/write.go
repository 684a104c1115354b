package yamlfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"

	"gongzhi/internal/procedure/flow"
)

// Write returns the definition as YAML for people to read and edit.
func Write(d *flow.Definition) ([]byte, error) {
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
