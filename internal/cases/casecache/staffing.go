package casecache

import (
	"context"

	"gongzhi/internal/procedure"
)

// Staffing returns people with a cache of who holds each post. Use it in one goroutine, and for one day only.
func Staffing(people procedure.Staffing) procedure.Staffing {
	return &cachedStaffing{Staffing: people, people: map[procedure.Holder][]procedure.Person{}}
}

// cachedStaffing reads the people of each post once: posts are few and tasks are many.
type cachedStaffing struct {
	procedure.Staffing
	people map[procedure.Holder][]procedure.Person
}

// Incumbents returns the people who hold a post. The cache ignores day, so use one cachedStaffing for one day only.
func (c *cachedStaffing) Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error) {
	if people, known := c.people[h]; known {
		return people, nil
	}
	people, err := c.Staffing.Incumbents(ctx, h, day)
	if err == nil {
		c.people[h] = people
	}
	return people, err
}
