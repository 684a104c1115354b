package calendar

// The range of years accepted in user input. It covers every birth date and term of office, and keeps typing errors and
// 9999-12-31 for "no end" out of deadlines and timers. It does not apply to stored data.
const (
	MinTypedYear = 1900
	MaxTypedYear = 2099
)

// CodeRange is the error code for a day outside those years.
const CodeRange = "calendar.date_out_of_range"

// CheckTyped returns an error with CodeRange if s is a day outside the years accepted in user input. Any other text
// passes: ParseDate checks whether it is a day at all.
func CheckTyped(s string) error {
	if d, err := ParseDate(s); err == nil && (d.Year < MinTypedYear || d.Year > MaxTypedYear) {
		return newError(CodeRange, "日期须在 %d 年至 %d 年之间，请核对年份", MinTypedYear, MaxTypedYear)
	}
	return nil
}

// ParseTyped is ParseDate for user input: it also applies CheckTyped.
func ParseTyped(s string) (Date, error) {
	if err := CheckTyped(s); err != nil {
		return Date{}, err
	}
	return ParseDate(s)
}
