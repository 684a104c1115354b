// Package ocdstest checks release packages against the part of the Open Contracting Data Standard 1.1
// that Gongzhi uses.
package ocdstest

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Validate fails the test if a release package has an unknown field, a wrong type or code, or an id that is
// used twice in a list.
func Validate(t *testing.T, raw []byte) {
	t.Helper()
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	var tree any
	require.NoError(t, decoder.Decode(&tree))
	fits(t, "package", "package", tree)
}

// object is what the reference of the standard (https://standard.open-contracting.org/1.1/en/schema/reference/) says of
// an object: its fields with their types, those that must be there marked with !, and the closed lists of codes.
type object map[string]string

var standard = map[string]object{
	"package": {
		"uri!":           "uri",
		"version!":       "string",
		"publishedDate!": "date",
		"publisher!":     "Publisher",
		"extensions":     "[]uri",
		"releases!":      "[]Release",
	},
	"Publisher": {"name!": "string"},
	"Release": {
		"ocid!":            "string",
		"id!":              "string",
		"date!":            "date",
		"tag!":             "[]string",
		"initiationType!":  "string:tender",
		"language":         "string",
		"parties":          "[]Organization",
		"buyer":            "Reference",
		"tender":           "Tender",
		"awards":           "[]Award",
		"contracts":        "[]Contract",
		"planning":         "Planning",
		"relatedProcesses": "[]Related",
	},
	"Planning": {"rationale": "string", "budget": "Budget", "documents": "[]Document"},
	"Budget":   {"amount": "Value"},
	"Related": {
		"id!":          "string",
		"relationship": "[]string:prior|unsuccessfulProcess|renewalProcess",
		"scheme":       "string:ocid",
		"identifier":   "string",
	},
	"Lot": {
		"id!":         "string",
		"title":       "string",
		"description": "string",
		"status":      "string:active|cancelled|unsuccessful|complete",
		"value":       "Value",
	},
	"Document": {
		"id!":           "string",
		"title":         "string",
		"url":           "uri",
		"datePublished": "date",
		"format":        "string",
		"documentType":  "string:hearingNotice|plannedProcurementNotice|tenderNotice|cancellationDetails|awardNotice|contractNotice",
	},
	"Organization": {
		"id!":        "string",
		"name":       "string",
		"identifier": "Identifier",
		"roles":      "[]string:buyer|payer|supplier|payee|tenderer|procuringEntity",
	},
	"Identifier": {"scheme!": "string", "id": "string", "legalName": "string"},
	"Reference":  {"id!": "string", "name": "string"},
	"Tender": {
		"id!":                        "string",
		"title":                      "string",
		"status":                     "string:planning|planned|active|cancelled|unsuccessful|complete|withdrawn",
		"value":                      "Value",
		"procurementMethod":          "string:open|selective|limited|direct",
		"procurementMethodDetails":   "string",
		"mainProcurementCategory":    "string:goods|works|services",
		"description":                "string",
		"tenderPeriod":               "Period",
		"contractPeriod":             "Period",
		"lots":                       "[]Lot",
		"amendments":                 "[]Amendment",
		"documents":                  "[]Document",
		"procurementMethodRationale": "string",
		"procuringEntity":            "Reference",
		"tenderers":                  "[]Reference",
		"numberOfTenderers":          "number",
		"awardCriteria":              "string:priceOnly|ratedCriteria",
		"awardCriteriaDetails":       "string",
	},
	"Award": {
		"id!":         "string",
		"status":      "string:pending|active|cancelled|unsuccessful",
		"value":       "Value",
		"suppliers":   "[]Reference",
		"date":        "date",
		"relatedLots": "[]string",
		"documents":   "[]Document",
	},
	"Contract": {
		"id!":              "string",
		"awardID!":         "string",
		"title":            "string",
		"status":           "string:pending|active|cancelled|terminated",
		"period":           "Period",
		"value":            "Value",
		"dateSigned":       "date",
		"amendments":       "[]Amendment",
		"implementation":   "Implementation",
		"description":      "string",
		"documents":        "[]Document",
		"relatedProcesses": "[]Related",
	},
	"Period":         {"startDate": "date", "endDate": "date"},
	"Amendment":      {"id": "string", "date": "date", "rationale": "string", "description": "string"},
	"Implementation": {"transactions": "[]Transaction", "milestones": "[]Milestone"},
	"Transaction":    {"id!": "string", "date": "date", "value": "Value", "payer": "Reference", "payee": "Reference"},
	"Milestone": {
		"id!":     "string",
		"title":   "string",
		"type":    "string:delivery|payment",
		"dueDate": "date",
		"dateMet": "date",
		"status":  "string:scheduled|met|notMet|partiallyMet",
	},
	"Value": {"amount": "number", "currency": "string:CNY"},
}

// fits fails the test unless value has the type kind of the standard. at is the value's path, for messages.
func fits(t *testing.T, at, kind string, value any) {
	t.Helper()
	if _, object := standard[kind]; value == nil && !object && !strings.HasPrefix(kind, "[]") { // it is deleted
		return
	}

	if inner, ok := strings.CutPrefix(kind, "[]"); ok {
		list, isList := value.([]any)
		require.True(t, isList, at)
		var ids []any
		for _, v := range list {
			if o, isObject := v.(map[string]any); isObject {
				require.NotContains(t, ids, o["id"], at)
				ids = append(ids, o["id"])
			}
			fits(t, at+"[]", inner, v)
		}
		return
	}

	if fields, ok := standard[kind]; ok {
		have, isObject := value.(map[string]any)
		require.True(t, isObject, at)
		for name, v := range have {
			kind, known := fields[name]
			if !known {
				kind, known = fields[name+"!"]
			}
			require.True(t, known, "%s.%s is not in the standard", at, name)
			fits(t, at+"."+name, kind, v)
		}
		for name := range fields {
			if must, ok := strings.CutSuffix(name, "!"); ok {
				require.Contains(t, have, must, at)
			}
		}
		return
	}

	kind, codes, closed := strings.Cut(kind, ":")
	if kind == "number" {
		require.IsType(t, json.Number(""), value, at)
		return
	}

	text, isText := value.(string)
	require.True(t, isText, at)
	require.NotEmpty(t, text, at)
	if closed {
		require.Contains(t, strings.Split(codes, "|"), text, at)
	}
	if kind == "uri" {
		require.Regexp(t, `^[a-z][a-z0-9+.-]*:[!-~]+$`, text, at)
	}
	if kind == "date" {
		_, err := time.Parse(time.RFC3339, text)
		require.NoError(t, err, at)
	}
}
