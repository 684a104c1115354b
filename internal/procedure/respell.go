package procedure

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
)

// When the spelling of a candidate's name is corrected in an election's form, this file applies the same change to
// stored data such as vote counts.

// candidateNames is the path at which the form of a paper ballot has the names of its candidates.
const candidateNames = "people.name"

// Respellings returns the right spelling of each candidate's name that the patch corrects, by the wrong one. If both
// names are in the form before and after, they are two people, and one has taken the other's place.
func Respellings(p jsontree.Patch) map[string]string {
	names := map[string]string{}
	for _, e := range p.Edits() {
		was, _ := e.Before.(string)
		is, _ := e.After.(string)
		if schemaPath(e.Path) == candidateNames && was != "" && is != "" &&
			!(hasText(p.Before, is) && hasText(p.After, was)) {
			names[was] = is
		}
	}
	return names
}

// RespellCandidates returns a JSON value, such as the count of a ballot, with the Respellings applied to its texts.
func RespellCandidates(p jsontree.Patch, value json.RawMessage) json.RawMessage {
	names := Respellings(p)
	if len(names) == 0 || len(value) == 0 {
		return value
	}
	return jsontree.Encode(mapTexts(jsontree.Decode(value), func(text string) string {
		name, _, _ := strings.Cut(text, "（") // a namesake has a number after the name
		for _, wrong := range []string{text, name} {
			if right, found := names[wrong]; found {
				return right + text[len(wrong):]
			}
		}
		return text
	}))
}

func hasText(tree any, text string) bool {
	var texts []string
	mapTexts(tree, func(s string) string {
		texts = append(texts, s)
		return s
	})
	return slices.Contains(texts, text)
}

// mapTexts returns a copy of tree in which every text has passed through change.
func mapTexts(tree any, change func(string) string) any {
	switch v := tree.(type) {
	case string:
		return change(v)
	case []any:
		return slicex.Map(v, func(row any) any { return mapTexts(row, change) })
	case map[string]any:
		object := map[string]any{}
		for name, member := range v {
			object[name] = mapTexts(member, change)
		}
		return object
	}
	return tree
}
