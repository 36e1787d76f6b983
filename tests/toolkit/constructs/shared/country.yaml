type: string
maxLength: 2
