package procedure

import (
	"encoding/json"
	"sync"
)

// formField is a field of a form as its schema describes it.
type formField struct {
	Title      string
	Default    json.RawMessage
	WhenAbsent json.RawMessage // what a stored form means by omitting the field, if that is not the zero value
	Format     string
	Places     int // the decimal places of a fixed-point number
	Required   []string
	Properties map[string]formField
	Items      *formField
	OneOf      []struct{ Const, Title any }
	fieldLimits
}

// formSchema is what the shared rules read of a form's JSON Schema.
type formSchema struct {
	Required   []string
	Properties map[string]formField
}

// schemas caches parsed schemas by their text: every page of a case needs one.
var schemas struct {
	sync.Mutex
	parsed map[string]formSchema
}

// maxSchemas bounds the cache, which is emptied when it is full.
const maxSchemas = 256

// schema returns the parsed JSON Schema of the form, or an empty one if it is invalid. It is cached: callers
// must not change it.
func (p Procedure) schema() formSchema {
	schemas.Lock()
	defer schemas.Unlock()
	s, cached := schemas.parsed[string(p.Schema)]
	if !cached {
		_ = json.Unmarshal(p.Schema, &s) // an unreadable schema has no fields
		if schemas.parsed == nil || len(schemas.parsed) >= maxSchemas {
			schemas.parsed = map[string]formSchema{}
		}
		schemas.parsed[string(p.Schema)] = s
	}
	return s
}
