package workflow

func GetVersion(id string) int { return len(id) }
