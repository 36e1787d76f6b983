openapi: 3.1.0
info:
  title: Issue tracker
  version: 1.0.0
security:
  - bearer: []
paths:
  /status:
    get:
      operationId: getStatus
      security: []
      responses:
        "200":
          description: The service is up.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [state, time]
                properties:
                  state: {const: ok}
                  time: {type: string, format: date-time}
  /projects:
    get:
      operationId: listProjects
      parameters:
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Offset"
        - {name: q, in: query, schema: {type: string, maxLength: 40}}
        - {name: visibility, in: query, schema: {$ref: "#/components/schemas/Visibility"}}
      responses:
        "200":
          description: A page of projects.
          headers:
            X-Total-Count: {required: true, schema: {type: integer, minimum: 0}}
          content:
            application/json:
              schema: {type: array, items: {$ref: "#/components/schemas/Project"}}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
    post:
      operationId: createProject
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [key, name]
              properties:
                key: {$ref: "#/components/schemas/Key"}
                name: {type: string, minLength: 1, maxLength: 60}
                description: {type: [string, "null"], maxLength: 200}
                visibility: {$ref: "#/components/schemas/Visibility"}
                settings: {$ref: "#/components/schemas/Settings"}
      responses:
        "201":
          description: The new project.
          headers:
            Location: {required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Project"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
  /projects/{projectId}:
    parameters:
      - {name: projectId, in: path, required: true, schema: {$ref: "#/components/schemas/Uuid"}}
    get:
      operationId: getProject
      responses:
        "200":
          description: The project.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Project"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteProject
      responses:
        "204": {description: The project and its tickets are gone.}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
  /tickets:
    get:
      operationId: listTickets
      parameters:
        - {name: projectId, in: query, required: true, schema: {$ref: "#/components/schemas/Uuid"}}
        - name: state
          in: query
          schema: {type: array, maxItems: 3, items: {$ref: "#/components/schemas/State"}}
        - {name: sort, in: query, schema: {type: string, enum: [id, title, estimate]}}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Offset"
      responses:
        "200":
          description: A page of the project's tickets.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [items, nextOffset]
                properties:
                  items: {type: array, items: {$ref: "#/components/schemas/Ticket"}}
                  nextOffset: {type: [integer, "null"], minimum: 1}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
    post:
      operationId: createTicket
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [projectId, title, details]
              properties:
                projectId: {$ref: "#/components/schemas/Uuid"}
                title: {$ref: "#/components/schemas/Title"}
                estimate: {$ref: "#/components/schemas/Estimate"}
                labels: {$ref: "#/components/schemas/Labels"}
                details: {$ref: "#/components/schemas/Details"}
      responses:
        "201":
          description: The new ticket.
          headers:
            Location: {required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ticket"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
  /tickets/{ticketId}:
    parameters:
      - $ref: "#/components/parameters/TicketId"
    get:
      operationId: getTicket
      responses:
        "200":
          description: The ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ticket"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
    patch:
      operationId: updateTicket
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                title: {$ref: "#/components/schemas/Title"}
                state: {$ref: "#/components/schemas/State"}
                estimate: {$ref: "#/components/schemas/Estimate"}
      responses:
        "200":
          description: The changed ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ticket"}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteTicket
      responses:
        "204": {description: The ticket and its attachments are gone.}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
  /tickets/{ticketId}/comments:
    post:
      operationId: addComment
      parameters:
        - $ref: "#/components/parameters/TicketId"
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [text]
              properties:
                text: {type: string, minLength: 1, maxLength: 300}
                audience: {type: string, enum: [everyone, team]}
      responses:
        "201":
          description: The new comment.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [number, text, audience]
                properties:
                  number: {type: integer, minimum: 1}
                  text: {type: string, minLength: 1, maxLength: 300}
                  audience: {type: string, enum: [everyone, team]}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
  /tickets/{ticketId}/attachments:
    post:
      operationId: addAttachment
      parameters:
        - $ref: "#/components/parameters/TicketId"
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [file]
              properties:
                file: {type: string, format: binary}
                caption: {type: string, maxLength: 50}
      responses:
        "201":
          description: The new attachment.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [id, size, caption]
                properties:
                  id: {$ref: "#/components/schemas/Uuid"}
                  size: {type: integer, minimum: 0}
                  caption: {type: string, maxLength: 50}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
  /attachments/{attachmentId}:
    get:
      operationId: getAttachment
      security:
        - bearer: []
        - apiKey: []
      parameters:
        - {name: attachmentId, in: path, required: true, schema: {$ref: "#/components/schemas/Uuid"}}
      responses:
        "200":
          description: The file.
          content:
            application/octet-stream: {}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
  /reports/{year}:
    get:
      operationId: getReport
      security:
        - apiKey: []
      parameters:
        - {name: year, in: path, required: true, schema: {type: integer, minimum: 2000, maximum: 2100}}
        - {name: period, in: query, schema: {type: string, enum: [month, quarter, week, year]}}
        - {name: includeClosed, in: query, schema: {type: boolean}}
        - {name: X-Request-Id, in: header, schema: {type: string, pattern: "^[a-f0-9]{8,16}$"}}
      responses:
        "200":
          description: Ticket counts.
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [year, period, tickets]
                properties:
                  year: {type: integer}
                  period: {type: string, enum: [month, quarter, week, year]}
                  tickets: {type: integer, minimum: 0}
        "400": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    bearer: {type: http, scheme: bearer}
    apiKey: {type: apiKey, in: header, name: X-API-Key}
  parameters:
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
    Offset: {name: offset, in: query, schema: {type: integer, minimum: 0, maximum: 100000, default: 0}}
    TicketId: {name: ticketId, in: path, required: true, schema: {$ref: "#/components/schemas/TicketId"}}
  responses:
    Problem:
      description: The request was refused.
      content:
        application/problem+json:
          schema:
            type: object
            required: [title, status, detail]
            properties:
              title: {type: string}
              status: {type: integer, minimum: 400, maximum: 499}
              detail: {type: string}
  schemas:
    Uuid: {type: string, format: uuid}
    TicketId: {type: integer, format: int64, minimum: 1, maximum: 9007199254740991}
    Key: {type: string, pattern: "^[A-Z][A-Z0-9]{1,7}$"}
    Visibility: {type: string, enum: [private, internal, public]}
    State: {type: string, enum: [open, started, blocked, closed]}
    Title: {type: string, minLength: 1, maxLength: 80}
    Estimate: {type: [number, "null"], exclusiveMinimum: 0, maximum: 1000}
    Labels:
      type: array
      maxItems: 5
      uniqueItems: true
      items: {type: string, minLength: 1, maxLength: 20}
    Settings:
      type: object
      additionalProperties: false
      properties:
        notify: {type: boolean}
        retentionDays: {type: integer, minimum: 0, maximum: 3650}
    Project:
      type: object
      additionalProperties: false
      required: [id, key, name, description, visibility, settings, ticketCount]
      properties:
        id: {$ref: "#/components/schemas/Uuid"}
        key: {$ref: "#/components/schemas/Key"}
        name: {type: string, minLength: 1, maxLength: 60}
        description: {type: [string, "null"], maxLength: 200}
        visibility: {$ref: "#/components/schemas/Visibility"}
        settings: {$ref: "#/components/schemas/Settings"}
        ticketCount: {type: integer, minimum: 0}
    Details:
      oneOf:
        - type: object
          additionalProperties: false
          required: [kind, severity]
          properties:
            kind: {const: bug}
            severity: {type: integer, minimum: 1, maximum: 5}
        - type: object
          additionalProperties: false
          required: [kind]
          properties:
            kind: {const: feature}
            due: {type: string, format: date}
    Ticket:
      type: object
      additionalProperties: false
      required: [id, projectId, title, state, estimate, labels, details, closedAt]
      properties:
        id: {$ref: "#/components/schemas/TicketId"}
        projectId: {$ref: "#/components/schemas/Uuid"}
        title: {$ref: "#/components/schemas/Title"}
        state: {$ref: "#/components/schemas/State"}
        estimate: {$ref: "#/components/schemas/Estimate"}
        labels: {$ref: "#/components/schemas/Labels"}
        details: {$ref: "#/components/schemas/Details"}
        closedAt: {type: [string, "null"], format: date-time}
