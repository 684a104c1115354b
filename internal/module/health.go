package module

import "context"

// Level is how well something of the machine is.
type Level string

// The levels.
const (
	LevelNormal   Level = "normal"
	LevelDegraded Level = "degraded"
	LevelDown     Level = "down"
)

// Condition is how something of the machine is, in a sentence.
type Condition struct {
	Level Level  `json:"level" enum:"normal,degraded,down"`
	Text  string `json:"text"`
}

// Check is a line of the health page.
type Check struct {
	What string // names it where it has no answer
	Run  func(context.Context) ([]Condition, error)
}

// NewCheck makes a Check of a query and the function that judges its result.
func NewCheck[T any](what string, query func(context.Context) (T, error), judge func(T) []Condition) Check {
	return Check{What: what, Run: func(ctx context.Context) ([]Condition, error) {
		v, err := query(ctx)
		if err != nil {
			return nil, err
		}
		return judge(v), nil
	}}
}
